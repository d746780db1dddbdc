package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A checksum over state. Contents are length-prefixed, so that shifted field boundaries change it.
public final class StateChecksum {
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    /// The checksum of all key-values and leases.
    public static StateChecksum of(MvccStore store) {
        var digest = new StateChecksum();
        digest.number(store.revision());
        digest.number(store.compactedRevision());
        digest.number(store.latest().count(KeyRange.ALL));
        store.latest()
                .scan(
                        KeyRange.ALL,
                        keyValue -> {
                            digest.keyValue(keyValue);
                            return true;
                        });
        store.leases().all().forEach(digest::lease);
        return digest;
    }

    public long value() {
        return checksum.getValue();
    }

    public void number(long value) {
        checksum.update(number.putLong(0, value).clear());
    }

    public void bytes(Bytes value) {
        number(value.size());
        checksum.update(value.buffer());
    }

    public void keyValue(KeyValue keyValue) {
        bytes(keyValue.key());
        bytes(keyValue.value());
        number(keyValue.createRevision());
        number(keyValue.modRevision());
        number(keyValue.version());
        number(keyValue.lease());
    }

    public void lease(Lease lease) {
        number(lease.id());
        number(lease.ttlMillis());
        number(lease.remainingMillis());
        number(lease.renewals());
    }
}
