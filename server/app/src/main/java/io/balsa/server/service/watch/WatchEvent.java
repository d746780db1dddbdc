package io.balsa.server.service.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;

import org.jspecify.annotations.Nullable;

/// A change that is sent to watches. It is encoded once for all watches that want it in the same
/// form.
public final class WatchEvent {
    /// Of its numbers.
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
        /// @param previous add what the key was before
        byte[] encode(KeyChange change, boolean previous);
    }

    public KeyChange change() {
        return change;
    }

    Bytes key() {
        return change.key();
    }

    /// Orders the events of a [EventDelivery] as they are in the log.
    int position() {
        return position;
    }

    long revision() {
        return change.keyValue().modRevision();
    }

    /// About how large it is for clients.
    ///
    /// @param previous with what the key was before
    long bytes(boolean previous) {
        var before = change.previous();
        return BYTES
                + change.key().size()
                + change.keyValue().value().size()
                + (previous && before != null ? change.key().size() + before.value().size() : 0L);
    }

    /// The event as clients get it. Nobody may change these bytes.
    ///
    /// @param previous with what the key was before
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
