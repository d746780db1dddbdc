package io.balsa.raft.data;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

/// What another member has told a damaged one about its data.
///
/// @param source your name for it, such as its address. A [LogRepair] addresses its requests to
///   that
/// @param leader null if it knows none
/// @param last the end of its log; [EntryId#NONE] unless it is a running, proven voter
/// @param inventory null if it has not shown one
public record PeerData(
        String source,
        @Nullable MemberId leader,
        EntryId last,
        long commitIndex,
        @Nullable Inventory inventory) {}
