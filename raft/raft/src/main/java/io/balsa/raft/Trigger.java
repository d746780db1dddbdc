package io.balsa.raft;

import io.balsa.raft.model.EntryId;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/// Manually triggers what a member would otherwise do automatically later, or never. For operators
/// and tests.
///
/// Every call returns immediately. Its effect shows in [RaftNode#state], and [RaftNode#await] can
/// wait for it. A call that is currently impossible has no effect. No call is lost, but calls made
/// before the previous one was processed are coalesced.
public interface Trigger {
    /// Campaigns now. Has no effect on a leader or on a member that is not eligible.
    ///
    /// Members that have a live leader do not vote for another (leader stickiness), so this does
    /// not depose a leader. To change the leader, use [GroupMembership#transferLeadership].
    ///
    /// @param preVote whether to run a pre-vote first, which avoids disruption if the member cannot
    ///   win (Raft thesis §9.6); without it, the member enters a new term, and a leader has to
    ///   follow
    void elect(boolean preVote);

    /// Makes a leader send heartbeats now.
    void heartbeat();

    /// Takes a snapshot of the current state, regardless of the policy, after any snapshot in
    /// progress. Completes with the last entry of the latest snapshot. Fails if the state machine
    /// does not support snapshots, its state is damaged, or the disk is full.
    CompletableFuture<EntryId> snapshot();

    /// Purges the log up to `through`, inclusive, as far as a durable snapshot covers it. Ignores
    /// the configured log retention.
    void purge(long through);

    /// Takes a snapshot like [#snapshot], and saves it with the state machine's files in one ZIP
    /// file. A new group can begin with it: see [RaftMemberBuilder#initialSnapshot] and
    /// [RaftHost#create]. It holds what this member has applied, so make a linearizable read first.
    ///
    /// @param archive is replaced atomically
    CompletableFuture<EntryId> exportSnapshot(Path archive);
}
