package io.balsa.kv.store.model;

import java.io.IOException;
import java.io.UncheckedIOException;

/// This member cannot read a value or a change, usually because a block on its disk is damaged.
/// Another member can serve the request.
public final class ValueUnavailableException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    private final long revision;

    public ValueUnavailableException(long revision, IOException cause) {
        super("cannot read revision %d: %s".formatted(revision, cause.getMessage()), cause);
        this.revision = revision;
    }

    /// The revision that wrote the value.
    public long revision() {
        return revision;
    }
}
