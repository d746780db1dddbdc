package io.balsa.raft.testkit.contract;

import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;

class MemorySnapshotsTest extends SnapshotStoreContract {
    @Override
    protected SnapshotStore open() {
        return DiskSnapshots.inMemory();
    }

    @Override
    protected boolean isDurable() {
        return false;
    }
}
