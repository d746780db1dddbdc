package io.balsa.raft.core;

import org.jspecify.annotations.Nullable;

/// What a member finds on its disk at its start (Figure 2, "persistent state on all servers").
///
/// @param log the log; a snapshot contains what was purged
/// @param snapshot the newest snapshot, or null; its last entry is in the log or directly before it
/// @param applied the last entry that a state machine with its own files has applied, which is thus
///   committed. It is in the log or in the snapshot. [EntryId#NONE] for a state machine in memory
public record PersistedState(
        Ballot ballot, LogSlice log, @Nullable SnapshotMetadata snapshot, EntryId applied) {
    /// The state of a new member.
    public static final PersistedState NONE = new PersistedState(Ballot.NONE, LogSlice.EMPTY);

    /// A state without a snapshot.
    public PersistedState(Ballot ballot, LogSlice log) {
        this(ballot, log, null);
    }

    /// A state with a state machine in memory.
    public PersistedState(Ballot ballot, LogSlice log, @Nullable SnapshotMetadata snapshot) {
        this(ballot, log, snapshot, EntryId.NONE);
    }

    /// The last entry that is certainly committed, although no leader has said so yet: it was
    /// purged, is in the snapshot, or was applied.
    public long commitIndex() {
        var covered = snapshot == null ? log.previous().index() : snapshot.last().index();
        return Math.max(covered, applied.index());
    }
}
