package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;

import org.junit.jupiter.api.Order;

import java.io.IOException;

@Order(1) // Slow classes start first.
class DiskSnapshotsCrashTest extends SnapshotStoreCrashContract {
    /// When the store is open, it has deleted all useless files, whatever happened before.
    @Override
    protected SnapshotStore open(Disk disk) throws IOException {
        var store = DiskSnapshots.open(disk);
        assertThat(disk.list()).doesNotContain("snapshot.draft");
        assertThat(disk.list().stream().filter(name -> name.endsWith(".snapshot")))
                .hasSize(store.latest() == null ? 0 : 1);
        return store;
    }
}
