package io.balsa.server.kernel.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/// Caches recently encoded events, so that owners that send the same change at about the same time
/// share its bytes.
final class EncodingCache implements EventEncoder {
    private static final long BYTES_MAX = 4 << 20;

    /// The approximate overhead of a cache entry.
    private static final int ENTRY_BYTES = 256;

    private final EventEncoder encoder;
    private Map<EventId, byte[]> cached = new HashMap<>();
    private long bytes;

    /// Each owner that loads a change has its own copy of it.
    ///
    /// @param previousRevision 0 if the event has no previous key-value
    private record EventId(long revision, Bytes key, boolean isDelete, long previousRevision)
            implements Comparable<EventId> {
        private static final Comparator<EventId> ORDER =
                Comparator.comparingLong(EventId::revision)
                        .thenComparing(EventId::key)
                        .thenComparing(EventId::isDelete)
                        .thenComparingLong(EventId::previousRevision);

        /// Keeps the map fast if a client chooses keys whose hashes collide.
        @Override
        public int compareTo(EventId other) {
            return ORDER.compare(this, other);
        }
    }

    EncodingCache(EventEncoder encoder) {
        this.encoder = encoder;
    }

    @Override
    public byte[] encode(KeyChange change, boolean previous) {
        var before = previous ? change.previous() : null;
        var id =
                new EventId(
                        change.keyValue().modRevision(),
                        change.key(),
                        change.isDelete(),
                        before == null ? 0 : before.modRevision());
        var encoded = cached.get(id);
        if (encoded == null) {
            if (bytes > BYTES_MAX) {
                clear();
            }
            encoded = encoder.encode(change, previous);
            cached.put(id, encoded);
            bytes += ENTRY_BYTES + encoded.length;
        }
        return encoded;
    }

    void clear() {
        if (bytes > 0) {
            cached = new HashMap<>();
            bytes = 0;
        }
    }
}
