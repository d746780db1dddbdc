package io.balsa.server.service.backup.snapshot;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;

/// The key of a row in etcd's `key` bucket: the revision, `_`, the sub revision, and `t` for a
/// tombstone.
///
/// @param subRevision the index of the change within its revision, from 0
record RowKey(long revision, long subRevision, boolean isDelete) {
    /// The order of the rows.
    static final Comparator<RowKey> ORDER =
            Comparator.comparingLong(RowKey::revision).thenComparingLong(RowKey::subRevision);

    private static final int BYTES = 17;
    private static final byte[] DELETED = {'t'};

    byte[] encoded() {
        var key = ByteBuffer.allocate(isDelete ? BYTES + 1 : BYTES);
        key.putLong(revision).put((byte) '_').putLong(subRevision);
        return isDelete ? key.put(DELETED).array() : key.array();
    }

    /// @throws IllegalArgumentException if `key` is malformed
    static RowKey of(byte[] key) {
        var isDelete = key.length == BYTES + 1 && key[BYTES] == DELETED[0];
        if ((key.length != BYTES && !isDelete) || key[Long.BYTES] != '_') {
            throw new IllegalArgumentException("invalid revision key: " + Arrays.toString(key));
        }
        var bytes = ByteBuffer.wrap(key);
        return new RowKey(bytes.getLong(), bytes.getLong(Long.BYTES + 1), isDelete);
    }
}
