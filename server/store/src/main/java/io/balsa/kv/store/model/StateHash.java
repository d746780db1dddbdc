package io.balsa.kv.store.model;

import java.util.zip.CRC32C;

/// Hashes of the parts of the state. Their sum is a digest of the whole state that is independent
/// of update order and can be maintained incrementally.
///
/// When a part is removed, its hash is recomputed. If memory was corrupted in the meantime, that
/// hash differs from the one that was added, so the digest stays wrong and the corruption is
/// detected.
public final class StateHash {
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private StateHash() {}

    /// The hash of the latest version of a key. It needs no disk.
    public static long of(KeyValue keyValue) {
        var checksum = new CRC32C();
        keyValue.key().addTo(checksum);
        var hash = mix((long) keyValue.key().size() << Integer.SIZE, checksum.getValue());
        hash = mix(mix(hash, keyValue.valueSize()), keyValue.valueChecksum());
        hash = mix(mix(hash, keyValue.createRevision()), keyValue.modRevision());
        return mix(mix(hash, keyValue.version()), keyValue.lease());
    }

    /// The hash of a name and a number.
    public static long of(Bytes name, long number) {
        var checksum = new CRC32C();
        name.addTo(checksum);
        return mix(checksum.getValue(), number);
    }

    public static long mix(long before, long next) {
        var mixed = (before ^ next) * FACTOR;
        return mixed ^ (mixed >>> 29);
    }
}
