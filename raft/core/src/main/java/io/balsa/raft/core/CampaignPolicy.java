package io.balsa.raft.core;

import static io.balsa.raft.core.ProtocolOptions.PRIORITY_MAX;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipStatus;

import java.util.random.RandomGenerator;

/// Decides whether this member may campaign, and how long it waits before it does.
final class CampaignPolicy {
    private final CoreState state;
    private final RandomGenerator random;
    private boolean isKnownToBeRemoved;
    private EntryId required = EntryId.NONE;

    CampaignPolicy(CoreState state, RandomGenerator random) {
        this.state = state;
        this.random = random;
    }

    /// This member's status in its group.
    MembershipStatus membershipStatus() {
        return MembershipStatus.of(
                state.self(),
                state.membership(),
                state.committedMembership().membership(),
                isKnownToBeRemoved);
    }

    /// Records that another member reported this member's removal.
    void learnRemoval() {
        isKnownToBeRemoved = true;
    }

    /// See [Event.EntryRequired].
    void require(EntryId entry) {
        required = entry;
    }

    /// A new leader has made contact, or a leader has proven this member. So the election that this
    /// member has stayed out of is over.
    void onLeader() {
        required = required.equals(Ballot.UNKNOWN) ? EntryId.NONE : required;
    }

    /// Whether a log that ends with `lastEntry` has all that is known to be committed. Without a
    /// loss of data, no other log could win an election anyway (§5.4.1).
    boolean hasRequiredEntry(EntryId lastEntry) {
        return lastEntry.compareTo(required) >= 0;
    }

    /// Whether this member may campaign. Voters of the latest membership may, and so may voters of
    /// the committed one, because the latest may be lost together with its leader. A member with an
    /// unwritable disk may not, since it cannot persist its own vote; nor may one that is repairing
    /// corrupt data.
    boolean isEligible() {
        return membershipStatus() == MembershipStatus.VOTER
                && !state.ownLogTrust().isIsolated()
                && !state.ballot().repairing()
                && hasRequiredEntry(state.log().lastEntry())
                && state.canWrite();
    }

    /// Whether it campaigns when its election timeout expires.
    boolean campaignsAutomatically() {
        return isEligible() && state.switches().elect();
    }

    /// Whether it leads only if another member cannot. A voter with a shorter log could never get
    /// its vote, and the group may depend on that vote.
    boolean isLastResort() {
        return priority() == 0;
    }

    /// The time until the next campaign: randomized to avoid split votes (§5.2), and longer for a
    /// member with a low priority.
    long electionTimeout() {
        var timing = state.timing();
        return random.nextLong(timing.electionMinNanos(), timing.electionMaxNanos())
                + priorityDelay(timing.electionMaxNanos());
    }

    /// The share of `nanosMax` by which this member lets those with the highest priority go first.
    long priorityDelay(long nanosMax) {
        return nanosMax / PRIORITY_MAX * (PRIORITY_MAX - priority());
    }

    private int priority() {
        return state.config().options().priority();
    }
}
