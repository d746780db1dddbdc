package io.balsa.server.service.backup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.files.Pin;
import io.balsa.raft.model.EntryId;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.service.store.ReplicatedStore;

import java.io.IOException;
import java.util.function.Supplier;

/// Creates the backups of one store.
///
/// @param cluster the cluster id, which is recorded in backups
/// @param pins see [KvStore#pin]
public record BackupFactory(ReplicatedStore store, long cluster, Supplier<Pin> pins) {
    /// Prepares a backup of a view that is younger than a held pin. It blocks on disk I/O.
    SnapshotWriter writer(StoreContent content, Progress progress) throws IOException {
        var state = store.state();
        var last = new EntryId(state.term(), state.appliedIndex());
        return new SnapshotWriter(content, cluster, last, progress);
    }
}
