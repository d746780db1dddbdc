package io.balsa.raft.testkit.contract;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.testkit.checker.CheckedSnapshotStore;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/// Checks that the run-time check reports nothing when the contract is kept.
class CheckedSnapshotsTest extends SnapshotStoreContract {
    @TempDir private Path directory;

    @Override
    protected SnapshotStore open() throws IOException {
        return new CheckedSnapshotStore(DiskSnapshots.open(FileDisk.open(directory)));
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
