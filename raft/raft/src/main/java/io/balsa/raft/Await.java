package io.balsa.raft;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;

import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Waits for this member to reach a state. Each method returns a future of the first state that
/// meets the condition.
///
/// Conditions are checked on every state change; no thread blocks. The future fails with
/// [RaftException.TimedOut], which contains the last state, if the timeout expires; with
/// [RaftException.Stopped] if the member stops; and immediately with [RaftException.Overloaded] if
/// 4,096 futures are already pending (`waitsMax`). Callbacks on these futures may block, even on
/// this member.
///
/// The state may already have changed when you read it. Only monotonic values, such as the commit
/// index, are still valid.
public interface Await {
    /// Waits until any leader is known.
    CompletableFuture<RaftState> leader(Duration timeout);

    /// Waits until `leader` is known to be the leader.
    CompletableFuture<RaftState> leader(MemberId leader, Duration timeout);

    /// Waits until this member has this role. Use [Role.Leader] to wait for leadership.
    CompletableFuture<RaftState> role(Class<? extends Role> role, Duration timeout);

    /// Waits until the log has an entry at `index`, committed or not.
    CompletableFuture<RaftState> log(long index, Duration timeout);

    /// Waits until everything up to `index` is known to be committed.
    CompletableFuture<RaftState> committed(long index, Duration timeout);

    /// Waits until the state machine has applied everything up to `index`.
    CompletableFuture<RaftState> applied(long index, Duration timeout);

    /// Waits until this is the last membership in the log, and committed.
    CompletableFuture<RaftState> membership(Membership membership, Duration timeout);

    /// Waits until the last membership in the log is committed, is not joint, and has these voters.
    CompletableFuture<RaftState> voters(SortedSet<MemberId> voters, Duration timeout);

    /// Waits until the latest snapshot on disk contains everything up to `index`.
    CompletableFuture<RaftState> snapshot(long index, Duration timeout);

    /// Waits until everything up to `index` is purged from the log.
    CompletableFuture<RaftState> purged(long index, Duration timeout);

    /// Waits until the state machine has applied everything that the group had committed at the
    /// time of the call. After a restart, local reads are then at least as recent as before it.
    CompletableFuture<RaftState> recovered(Duration timeout);

    /// Waits until `condition` is true.
    ///
    /// @param what describes the condition, for the error message
    /// @param condition runs on another thread, one call at a time. If it throws, the future fails
    CompletableFuture<RaftState> until(
            String what, Predicate<RaftState> condition, Duration timeout);
}
