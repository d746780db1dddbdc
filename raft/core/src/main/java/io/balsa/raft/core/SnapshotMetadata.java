package io.balsa.raft.core;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;

/// Describes a snapshot: it contains the state after all entries up to `last`, inclusive (§7).
///
/// @param last the last entry in the snapshot
/// @param membership the latest membership up to `last`, with its entry
public record SnapshotMetadata(EntryId last, MembershipEntry membership) {}
