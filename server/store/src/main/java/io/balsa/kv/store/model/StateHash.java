package io.balsa.kv.store.model;

import java.util.zip.CRC32C;

/// Hashes of the parts of a state. Their sum is a digest of the whole state, independent of its
/// history, and easy to update when parts change.
///
/// When a part is removed, its hash is computed again. If the memory was damaged meanwhile, this
/// hash is not the one that was added, so the digest is wrong from then on and the damage is
/// noticed.
public final class StateHash {
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private StateHash() {}

    /// The hash of a pair.
    public static long of(KeyValue keyValue) {
        var checksum = new CRC32C();
        keyValue.key().addTo(checksum);
        keyValue.value().addTo(checksum);
        var hash = mix((long) keyValue.key().size() << Integer.SIZE, checksum.getValue());
        hash = mix(mix(hash, keyValue.createRevision()), keyValue.modRevision());
        return mix(mix(hash, keyValue.version()), keyValue.lease());
    }

    /// The hash of an answer that a session remembers.
    public static long of(Bytes session, long serial, KvResult response) {
        var checksum = new CRC32C();
        session.addTo(checksum);
        return mix(mix(checksum.getValue(), serial), response.revision());
    }

    public static long mix(long before, long next) {
        var mixed = (before ^ next) * FACTOR;
        return mixed ^ (mixed >>> 29);
    }
}
