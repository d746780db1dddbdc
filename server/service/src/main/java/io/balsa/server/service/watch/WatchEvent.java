package io.balsa.server.service.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;

import org.jspecify.annotations.Nullable;

/// A change that is sent to watches. It is encoded at most twice: with and without the previous
/// key-value.
public final class WatchEvent {
    /// The approximate encoded size of its numeric fields.
    private static final long BYTES = 50;

    private final KeyChange change;
    private final int position;
    private final EventEncoder encoder;

    private byte @Nullable [] plain;
    private byte @Nullable [] withPrevious;

    WatchEvent(KeyChange change, int position, EventEncoder encoder) {
        this.position = position;
        this.change = change;
        this.encoder = encoder;
    }

    /// Encodes events for clients.
    public interface EventEncoder {
        /// The bytes of an event.
        ///
        /// @param previous whether to include the previous key-value
        byte[] encode(KeyChange change, boolean previous);
    }

    public KeyChange change() {
        return change;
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
                + change.keyValue().value().size()
                + (previous && before != null ? change.key().size() + before.value().size() : 0L);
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
