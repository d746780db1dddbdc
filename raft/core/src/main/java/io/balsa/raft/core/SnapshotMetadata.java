package io.balsa.raft.core;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;

/// Describes a snapshot: it contains the state after all entries up to `last`, inclusive (§7).
///
/// @param last the last entry in the snapshot
/// @param membership the latest membership up to `last`, with its entry
/// @param charter the committed charter, as of `last` or later
public record SnapshotMetadata(EntryId last, MembershipEntry membership, Charter charter) {
    /// For a group without a charter.
    public SnapshotMetadata(EntryId last, MembershipEntry membership) {
        this(last, membership, Charter.NONE);
    }
}
