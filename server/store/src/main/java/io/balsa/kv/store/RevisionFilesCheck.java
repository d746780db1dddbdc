package io.balsa.kv.store;

import io.balsa.kv.store.files.CorruptFileException;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.repair.StateFilesCheck;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;

import java.io.IOException;
import java.io.InputStream;

/// Checks the revision files before a member starts, or for an offline tool.
public final class RevisionFilesCheck implements StateFilesCheck {
    private static final String REMEDY =
            " This member does not repair its data from peers. Keep a copy of its data"
                    + " directory, check the disk, then restore a backup with"
                    + " `balsa snapshot restore`.";

    private final RevisionFiles files;
    private final long bytesMax;
    private final boolean isStartup;

    /// A check for a tool, which reports any damage in what it reads.
    ///
    /// @param bytesMax about how many bytes of the newest files to verify block by block
    public RevisionFilesCheck(Disk disk, long bytesMax) {
        this(new RevisionFiles(disk, StoreOptions.DEFAULT.fileBytes()), bytesMax, false);
    }

    private RevisionFilesCheck(RevisionFiles files, long bytesMax, boolean isStartup) {
        this.files = files;
        this.bytesMax = bytesMax;
        this.isStartup = isStartup;
    }

    /// Verifies only what a member cannot start without. The intact blocks of a damaged file are
    /// still worth serving, and the file is replaced in the background.
    ///
    /// @param store an empty store, whose restore then uses what the check has read
    public static RevisionFilesCheck atStartup(KvStore store) {
        return new RevisionFilesCheck(store.revisionFiles(), 0, true);
    }

    @Override
    public void verify(InputStream snapshot) throws IOException {
        try {
            var checkpoint = StateRestoration.checkpointOf(snapshot);
            if (isStartup) {
                files.verifyAtStartup(checkpoint);
            } else {
                files.verify(checkpoint, bytesMax);
            }
        } catch (CorruptFileException corrupt) {
            var unusable =
                    new CorruptSnapshotException(
                            "revision files: %s.".formatted(corrupt.getMessage()), REMEDY);
            unusable.initCause(corrupt);
            throw unusable;
        }
    }

    @Override
    public void quarantine() throws IOException {
        files.quarantine();
    }
}
