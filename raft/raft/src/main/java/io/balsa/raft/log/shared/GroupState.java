package io.balsa.raft.log.shared;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

/// Everything that a group stores, except its entries.
///
/// @param base the entry after which its log begins
/// @param last its last entry, or the base if there is none
/// @param unusable why its log must not be opened again; usually null
record GroupState(Ballot ballot, EntryId base, EntryId last, @Nullable String unusable) {
    static final GroupState EMPTY = new GroupState(Ballot.NONE, EntryId.NONE, EntryId.NONE, null);

    GroupState withBase(EntryId base) {
        return new GroupState(ballot, base, last, unusable);
    }

    GroupState withLast(EntryId last) {
        return new GroupState(ballot, base, last, unusable);
    }

    GroupState withUnusable(String reason) {
        return new GroupState(ballot, base, last, reason);
    }

    /// The state after a corrupt log was discarded.
    ///
    /// @param lost the last entry of that log, or [Ballot#UNKNOWN]
    GroupState afterCorruption(EntryId lost) {
        return new GroupState(ballot.withCorruption(lost), EntryId.NONE, EntryId.NONE, unusable);
    }
}
