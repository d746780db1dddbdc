package io.balsa.raft.core;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;

import org.jspecify.annotations.Nullable;

/// The state that a member recovers from disk at startup (Figure 2, "persistent state on all
/// servers").
///
/// @param log the log; a snapshot covers what was purged
/// @param snapshot the latest snapshot, or null; its last entry is in the log or directly before it
/// @param applied the last entry applied by a durable state machine, which is therefore committed.
///   It is in the log or in the snapshot. [EntryId#NONE] for an in-memory state machine
public record PersistedState(
        Ballot ballot, LogSlice log, @Nullable SnapshotMetadata snapshot, EntryId applied) {
    /// The state of a new member.
    public static final PersistedState NONE = new PersistedState(Ballot.NONE, LogSlice.EMPTY);

    /// A state without a snapshot.
    public PersistedState(Ballot ballot, LogSlice log) {
        this(ballot, log, null);
    }

    /// A state with an in-memory state machine.
    public PersistedState(Ballot ballot, LogSlice log, @Nullable SnapshotMetadata snapshot) {
        this(ballot, log, snapshot, EntryId.NONE);
    }

    /// The last entry known to be committed without a leader's word: it was purged, is in the
    /// snapshot, or was applied.
    public long commitIndex() {
        var covered = snapshot == null ? log.previous().index() : snapshot.last().index();
        return Math.max(covered, applied.index());
    }
}
