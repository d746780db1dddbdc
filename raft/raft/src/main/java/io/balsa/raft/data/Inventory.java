package io.balsa.raft.data;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// What is intact of a member's log and snapshot, and can be lent to another member.
///
/// @param spans at most [#SPANS_MAX]
/// @param snapshot null if it has none
public record Inventory(List<LogRemains.Span> spans, @Nullable Snapshot snapshot) {
    public static final int SPANS_MAX = 1_000;

    /// A whole state, without deltas.
    public record Snapshot(SnapshotId id, SnapshotMetadata metadata) {}

    public Inventory {
        spans = List.copyOf(spans);
    }

    /// The last entry that needs no log.
    public EntryId base() {
        return snapshot == null ? EntryId.NONE : snapshot.id.last();
    }
}
