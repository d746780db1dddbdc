package io.balsa.server.kernel.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;

import org.jspecify.annotations.Nullable;

/// A change that is sent to watches. It is encoded at most twice: with and without the previous
/// key-value.
public final class WatchEvent {
    /// The approximate encoded size of its numeric fields.
    private static final long BYTES = 50;

    /// The heap size of an event and its two key-values, without the key and the values.
    private static final long HEAP_BYTES = 200;

    private final KeyChange logged;
    private KeyChange change;
    private final int position;
    private final EventEncoder encoder;

    /// Whether [#load] includes the previous value.
    private boolean needsPrevious;

    private byte @Nullable [] plain;
    private byte @Nullable [] withPrevious;

    WatchEvent(KeyChange change, int position, EventEncoder encoder) {
        this.position = position;
        this.logged = change;
        this.change = change;
        this.encoder = encoder;
    }

    /// Encodes events for clients.
    public interface EventEncoder {
        /// The bytes of an event. Reads the values that are not in memory.
        ///
        /// @param previous whether to include the previous key-value
        byte[] encode(KeyChange change, boolean previous);
    }

    public KeyChange change() {
        return change;
    }

    /// The change as it was before [#load].
    KeyChange logged() {
        return logged;
    }

    Bytes key() {
        return change.key();
    }

    /// Its position in log order within an [EventDelivery].
    int position() {
        return position;
    }

    long revision() {
        return change.keyValue().modRevision();
    }

    /// Its approximate encoded size.
    ///
    /// @param previous whether to include the previous key-value
    long bytes(boolean previous) {
        var before = change.previous();
        return BYTES
                + change.key().size()
                + change.keyValue().valueSize()
                + (previous && before != null ? before.bytes() : 0L);
    }

    /// About how much memory it holds while it is neither loaded nor encoded.
    long heapBytes() {
        return HEAP_BYTES + key().size();
    }

    /// Whether the previous value has been declared lost.
    static boolean lacksPrevious(KeyChange change) {
        var before = change.previous();
        return before != null && before.isLost();
    }

    void requirePrevious() {
        needsPrevious = true;
    }

    /// Whether it can be encoded without the disk.
    boolean isLoaded() {
        var before = change.previous();
        return change.keyValue().isLoaded()
                && (!needsPrevious || before == null || before.isLoaded());
    }

    /// Reads the values that are not cached, and keeps them. A previous value is not worth caching.
    void load() {
        var keyValue = change.keyValue();
        var before = change.previous();
        change =
                new KeyChange(
                        keyValue.isLoaded() ? keyValue : keyValue.loaded(),
                        needsPrevious && before != null && !before.isLoaded()
                                ? before.holding(before.value())
                                : before);
    }

    void forgetEncodings() {
        plain = null;
        withPrevious = null;
    }

    /// The encoded event. The bytes must not be modified.
    ///
    /// @param previous whether to include the previous key-value
    public byte[] encoded(boolean previous) {
        if (previous && change.previous() != null) {
            if (withPrevious == null) {
                withPrevious = encoder.encode(change, true);
            }
            return withPrevious;
        }
        if (plain == null) {
            plain = encoder.encode(change, false);
        }
        return plain;
    }
}
