package io.balsa.server.service.watch;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.watch.WatchEvent.EventEncoder;

import java.util.IdentityHashMap;

/// Caches recently encoded events, so that owners that send the same change at about the same time
/// share its bytes.
final class EncodingCache implements EventEncoder {
    private static final long BYTES_MAX = 4 << 20;

    /// The approximate overhead of a cache entry.
    private static final int ENTRY_BYTES = 256;

    private final EventEncoder encoder;
    private IdentityHashMap<KeyValue, byte[]> plain = new IdentityHashMap<>();
    private IdentityHashMap<KeyValue, byte[]> withPrevious = new IdentityHashMap<>();
    private long bytes;

    EncodingCache(EventEncoder encoder) {
        this.encoder = encoder;
    }

    @Override
    public byte[] encode(KeyChange change, boolean previous) {
        var encoded = (previous ? withPrevious : plain).get(change.keyValue());
        if (encoded == null) {
            if (bytes > BYTES_MAX) {
                clear();
            }
            encoded = encoder.encode(change, previous);
            (previous ? withPrevious : plain).put(change.keyValue(), encoded);
            bytes += ENTRY_BYTES + encoded.length;
        }
        return encoded;
    }

    void clear() {
        if (bytes > 0) {
            plain = new IdentityHashMap<>();
            withPrevious = new IdentityHashMap<>();
            bytes = 0;
        }
    }
}
