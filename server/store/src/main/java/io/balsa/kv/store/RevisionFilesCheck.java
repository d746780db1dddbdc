package io.balsa.kv.store;

import io.balsa.kv.store.files.CorruptFileException;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.repair.StateFilesCheck;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;

import java.io.IOException;
import java.io.InputStream;

/// Checks the revision files on `disk` before a member starts.
///
/// @param bytesMax about how many bytes of the newest files to verify block by block
public record RevisionFilesCheck(Disk disk, long bytesMax) implements StateFilesCheck {
    /// Bounds the time of a start. The background scrub finds damage in older files.
    private static final long STARTUP_BYTES_MAX = 32 << 20;

    private static final String REMEDY =
            " This member does not repair its data from peers. Keep a copy of its data"
                    + " directory, check the disk, then restore a backup with"
                    + " `balsa snapshot restore`.";

    /// A member that cannot repair its data verifies only what it cannot start without: the intact
    /// blocks of a damaged file are still worth serving.
    public static RevisionFilesCheck atStartup(Disk disk, boolean isRepairing) {
        return new RevisionFilesCheck(disk, isRepairing ? STARTUP_BYTES_MAX : 0);
    }

    @Override
    public void verify(InputStream snapshot) throws IOException {
        try {
            KvStore.verify(disk, snapshot, bytesMax);
        } catch (CorruptFileException corrupt) {
            var unusable =
                    new CorruptSnapshotException(
                            "revision files: %s.".formatted(corrupt.getMessage()), REMEDY);
            unusable.initCause(corrupt);
            throw unusable;
        }
    }

    @Override
    public void deleteFiles() throws IOException {
        RevisionFiles.deleteAll(disk);
    }
}
