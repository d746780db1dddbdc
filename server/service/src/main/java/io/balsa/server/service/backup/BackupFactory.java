package io.balsa.server.service.backup;

import io.balsa.kv.store.StoreContent;
import io.balsa.raft.core.EntryId;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.service.backup.snapshot.SortSpace;
import io.balsa.server.service.store.ReplicatedStore;

import java.io.IOException;

/// Creates the backups of one store.
///
/// @param cluster the cluster id, which is recorded in backups
public record BackupFactory(ReplicatedStore store, long cluster, SortSpace sorting) {
    /// Prepares a backup of a view of the store. It may block on disk I/O.
    SnapshotWriter writer(StoreContent content) throws IOException {
        var state = store.state();
        var last = new EntryId(state.term(), state.appliedIndex());
        return new SnapshotWriter(content, cluster, last, sorting);
    }
}
