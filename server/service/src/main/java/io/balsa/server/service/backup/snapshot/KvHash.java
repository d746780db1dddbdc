package io.balsa.server.service.backup.snapshot;

import io.balsa.kv.store.StoreContent;

import java.io.IOException;
import java.util.zip.CRC32C;

/// The checksum of etcd's `HashKV`. The same writes produce the same checksum in etcd and Balsa.
public final class KvHash {
    private KvHash() {}

    /// The checksum of the changes up to a revision that can be read.
    public static int of(StoreContent content, long revision, Progress progress)
            throws IOException {
        var checksum = new CRC32C();
        checksum.update(SnapshotWriter.bytes(SnapshotWriter.CHANGES));
        ChangeRows.hashed(content, revision)
                .forEach(
                        (key, value) -> {
                            checksum.update(key);
                            checksum.update(value);
                        },
                        part -> progress.report("hashing", part));
        return (int) checksum.getValue();
    }
}
