package io.balsa.verification.simulation;

import io.balsa.raft.testkit.simulation.Coverage;

import java.util.List;

/// A seed that every build runs in addition to the first ones, for a situation that few seeds
/// cover. When a change makes it stop covering that situation, replace it with another seed, which
/// [SoakTest] finds.
///
/// @param covers the situation, as [Coverage] counts it
record PinnedSeed(long seed, String covers) {
    static final List<PinnedSeed> ALL =
            List.of(
                    // A leader crashes during a joint membership, and the next one completes the
                    // change.
                    new PinnedSeed(310, "joint memberships ended by a later leader"),
                    // A transfer's target does not take over.
                    new PinnedSeed(355, "operator: transfers rejected: TransferTimedOut"),
                    // A transfer's target is not, or no longer, a voter.
                    new PinnedSeed(355, "operator: transfers rejected: NotAVoter"),
                    // A member repeatedly restarts without what it had acknowledged.
                    new PinnedSeed(306, "reverted members isolated"),
                    // A voter is removed while it is down, and restarts as a voter.
                    new PinnedSeed(312, "removed while it was away, and still shown as VOTER"),
                    // A member is removed before it has learned that it was added.
                    new PinnedSeed(
                            313, "removed while it was away, and still shown as NOT_A_MEMBER"),
                    // A future voter is unresponsive for so long that the change is abandoned.
                    new PinnedSeed(970, "operator: changes rejected: NotCaughtUp"),
                    // Snapshot transfers fail repeatedly.
                    new PinnedSeed(325, "snapshot transfers abandoned"),
                    // Obsolete snapshots arrive.
                    new PinnedSeed(304, "snapshots discarded"),
                    // Requests exceed the in-flight limit.
                    new PinnedSeed(327, "requests: rejected: Overloaded"),
                    // A full disk keeps members from starting at all.
                    new PinnedSeed(313, "members: cannot start because of its disk"),
                    // A disk hangs while a member that lost its own is still unproven.
                    new PinnedSeed(301, "reverted members readmitted"));

    /// The option that reproduces it.
    @Override
    public String toString() {
        return "-Dsim.seed=%d: %s".formatted(seed, covers);
    }
}
