package io.balsa.raft.testkit.contract;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/// Uses real files.
class FileSnapshotsTest extends SnapshotStoreContract {
    @TempDir private Path directory;

    @Override
    protected SnapshotStore open() throws IOException {
        return DiskSnapshots.open(FileDisk.open(directory));
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
