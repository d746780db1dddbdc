package io.balsa.kv.store.model;

import java.io.IOException;
import java.io.UncheckedIOException;

/// This member cannot read a value or a change, usually because a block on its disk is damaged.
/// Another member can serve the request, unless it [#isLost].
public final class ValueUnavailableException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    private static final int SHOWN_CHARACTERS_MAX = 200;

    private final long revision;
    private final boolean isLost;

    public ValueUnavailableException(long revision, IOException cause) {
        this(
                "cannot read revision %d: %s".formatted(revision, cause.getMessage()),
                revision,
                false,
                cause);
    }

    public ValueUnavailableException(KeyValue keyValue, IOException cause) {
        this(
                "cannot read %s: %s".formatted(describe(keyValue), cause.getMessage()),
                keyValue.modRevision(),
                false,
                cause);
    }

    private ValueUnavailableException(
            String message, long revision, boolean isLost, IOException cause) {
        super(message, cause);
        this.revision = revision;
        this.isLost = isLost;
    }

    public static ValueUnavailableException lost(KeyValue keyValue) {
        return lost(describe(keyValue), keyValue.modRevision());
    }

    public static ValueUnavailableException lost(ValueAddress.Range changes) {
        return lost(changes.toString(), changes.lastRevision());
    }

    private static ValueUnavailableException lost(String what, long revision) {
        return new ValueUnavailableException(
                what, revision, true, new IOException("no member has an intact copy"));
    }

    private static String describe(KeyValue keyValue) {
        var key = keyValue.key().toString();
        var shown = key.substring(0, Math.min(key.length(), SHOWN_CHARACTERS_MAX));
        return "key %s at revision %d".formatted(shown, keyValue.modRevision());
    }

    /// The revision that wrote the value, or the last of the lost ones.
    public long revision() {
        return revision;
    }

    /// Whether the log has declared it lost, so that every member fails alike.
    public boolean isLost() {
        return isLost;
    }
}
