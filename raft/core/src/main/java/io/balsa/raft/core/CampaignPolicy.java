package io.balsa.raft.core;

import java.util.random.RandomGenerator;

/// Decides whether this member may campaign, and how long it waits before it does.
final class CampaignPolicy {
    private static final int PRIORITY_MAX = 100;

    private final CoreState state;
    private final RandomGenerator random;
    private boolean isKnownToBeRemoved;

    CampaignPolicy(CoreState state, RandomGenerator random) {
        this.state = state;
        this.random = random;
    }

    /// What this member is to its group.
    MembershipStatus membershipStatus() {
        return MembershipStatus.of(
                state.self(),
                state.membership(),
                state.committedMembership().membership(),
                isKnownToBeRemoved);
    }

    /// Others have told this member that it was removed from the group.
    void learnRemoval() {
        isKnownToBeRemoved = true;
    }

    /// May this member campaign? Voters of the latest membership may. So may voters of the
    /// committed one, because the latest may be lost together with its leader. A member whose disk
    /// accepts no writes may not, since it could not store its own vote. Nor may one that replaces
    /// damaged data.
    boolean isEligible() {
        return membershipStatus() == MembershipStatus.VOTER
                && !state.ownLogTrust().isIsolated()
                && !state.ballot().repairing()
                && state.canWrite();
    }

    /// May it campaign without being asked to?
    boolean campaignsAutomatically() {
        return isEligible() && state.switches().elect() && priority() > 0;
    }

    /// How long to wait before the next campaign. The time is random, so that members seldom
    /// campaign at once (§5.2), and longer for a member with a low priority.
    long electionTimeout() {
        var timing = state.timing();
        return random.nextLong(timing.electionMinNanos(), timing.electionMaxNanos())
                + timing.electionMaxNanos() / PRIORITY_MAX * (PRIORITY_MAX - priority());
    }

    private int priority() {
        return state.config().options().priority();
    }
}
