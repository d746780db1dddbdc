package io.balsa.raft.managed;

import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.recovery.GuardedLog;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// The [CommitHistory] of a running member, with what is not recorded yet. It keeps that record
/// current, and saves committed entries before a leader overwrites them. Thread-safe.
public final class LiveHistory {
    public static final int TERM_STARTS_MAX = GuardedLog.TERM_STARTS_MAX;

    private final GuardedLog log;

    LiveHistory(GuardedLog log) {
        this.log = log;
    }

    /// Names the member that runs on the data. Call it once that has started.
    public void follow(RaftNode<?> member) {
        log.follow(member::state);
    }

    /// Records how far the log is committed. Call it about ten times a second; it blocks on the
    /// disk.
    public void advance() {
        log.advance();
    }

    /// The last durable entry that is committed in this state of the member.
    public EntryId committed(RaftState state) {
        return log.committed(state);
    }

    /// The milestones up to a [#committed] entry.
    public List<Milestone> milestones(EntryId committed) {
        return log.milestones(committed);
    }

    /// The first entries of the later terms in the log, which may not be committed.
    public List<Milestone> termStarts() {
        return log.termStarts();
    }

    /// The last entry that the log had at the start, and that its own record or one of these
    /// entries of other members shows to be committed.
    public EntryId lastCommitted(Stream<EntryId> committed) {
        return log.lastCommitted(committed);
    }

    /// Leaves a file among the [#losses], because another member has committed other entries.
    public void reportLoss(MemberId other, String text) throws IOException {
        log.reportLoss(other.value(), text);
    }

    /// The files about lost entries that an operator has not deleted yet; normally none.
    public List<String> losses() {
        return log.dropped();
    }
}
