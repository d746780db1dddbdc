package io.balsa.verification.simulation;

import io.balsa.raft.testkit.simulation.Coverage;

import java.util.List;

/// A seed that every build runs besides the first ones, for something that few seeds meet. When it
/// does not meet that any more, it stands for another run than it did: another seed has to take its
/// place, which [SoakTest] finds.
///
/// @param covers what it is for, as [Coverage] counts it
record PinnedSeed(long seed, String covers) {
    static final List<PinnedSeed> ALL =
            List.of(
                    // A leader dies between both memberships, and the next one goes on.
                    new PinnedSeed(314, "joint memberships ended by a later leader"),
                    // Leadership is offered to a member that does not take it.
                    new PinnedSeed(689, "operator: transfers refused: TransferTimedOut"),
                    // Leadership is offered to those who have no vote, or not any more.
                    new PinnedSeed(312, "operator: transfers refused: NotAVoter"),
                    // A member comes back, again and again, without what it had acknowledged.
                    new PinnedSeed(301, "reverted members isolated"),
                    // A voter is away while it is removed, and goes on as one.
                    new PinnedSeed(401, "removed while it was away, and still shown as VOTER"),
                    // A member is removed before it has heard that it was added.
                    new PinnedSeed(
                            465, "removed while it was away, and still shown as NOT_A_MEMBER"),
                    // A voter to be stays silent for so long that it is given up.
                    new PinnedSeed(1_165, "operator: changes refused: NotCaughtUp"),
                    // Snapshots do not get through, time and again.
                    new PinnedSeed(312, "snapshots given up"),
                    // Snapshots arrive that are of no use any more.
                    new PinnedSeed(306, "snapshots discarded"),
                    // More is asked for than may be under way.
                    new PinnedSeed(2_038, "requests: refused: Overloaded"),
                    // A full disk keeps members from starting at all.
                    new PinnedSeed(313, "members: cannot start for its disk"),
                    // A disk hangs while a member that lost its own is no part of a majority yet.
                    new PinnedSeed(2_029, "reverted members allowed back"));

    /// The option that repeats it.
    @Override
    public String toString() {
        return "-Dsim.seed=%d: %s".formatted(seed, covers);
    }
}
