package io.balsa.raft.node;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.hosting.MemoryBudget;
import io.balsa.raft.node.hosting.Permits;
import io.balsa.raft.node.hosting.RateLimiter;

import org.slf4j.Logger;

/// A member's connection to its host, a process that runs many groups. A member with a host becomes
/// quiescent when its group is idle, and draws on budgets that all groups share.
public interface Hosting {
    /// Which hosts are live now. Returns the same instance until that changes; the host then wakes
    /// the event loop.
    Liveness liveness();

    /// The member needs this to campaign, or to contact a host that has returned. The host wakes
    /// the event loop when it is granted.
    Permits.Permit electionPermit();

    /// Takes the place of [#electionPermit] after several campaigns in a row have failed.
    Permits.Permit retryPermit();

    /// Limits how many groups at a time send snapshots.
    Permits transfers();

    /// Limits the rate of the snapshots and files that all groups send.
    RateLimiter transferRate();

    /// This member's account in the host's memory budget.
    MemoryBudget.Account memory();

    /// How long this member's work may wait for more, so that both share a round of messages. Zero
    /// unless the host is so busy that a round spends about as long in its queues.
    long lingerNanos();

    /// A logger that names this member's group.
    Logger logger();

    /// Called at the end of each iteration of the event loop. Must not block.
    void onIteration(RaftState state, boolean isQuiescent);

    /// Which hosts were live at one point in time. It may be wrong: safety does not depend on it.
    interface Liveness {
        /// The session of a host that is not live.
        long DOWN = 0;

        /// A number that changes whenever the host of `member` restarts or becomes live again, or
        /// [#DOWN].
        long session(MemberId member);

        default boolean isLive(MemberId member) {
            return session(member) != DOWN;
        }
    }
}
