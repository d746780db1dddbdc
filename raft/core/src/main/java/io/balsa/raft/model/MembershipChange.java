package io.balsa.raft.model;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// A requested change of the membership. One change can replace any voters by any others; if voters
/// change, this uses joint consensus (§6).
public sealed interface MembershipChange {
    /// The result of this change for `current`, which must not be joint. Has no side effects.
    ///
    /// Changes are idempotent: removing an already removed member, for example, is not an error. So
    /// a change can be retried if its response was lost.
    default Outcome appliedTo(Membership current) {
        return new MembershipBuilder(current).outcome(this);
    }

    /// The addresses that this change names. If it names several for a member, the last one.
    default SortedMap<MemberId, String> addresses() {
        return switch (this) {
            case AddLearners learners -> learners.addresses();
            case AddVoters(var added) -> added;
            case ReplaceVoters voters -> voters.addresses();
            case SetAddress(var member, var address) -> {
                var moved = new TreeMap<MemberId, String>();
                moved.put(member, address);
                yield moved;
            }
            case Immediate(var change) -> change.addresses();
            case Batch(var changes) -> {
                var all = new TreeMap<MemberId, String>();
                changes.forEach(change -> all.putAll(change.addresses()));
                yield all;
            }
            case Promote unused -> new TreeMap<>();
            case RemoveVoters unused -> new TreeMap<>();
            case RemoveLearners unused -> new TreeMap<>();
        };
    }

    /// The result of [#appliedTo].
    sealed interface Outcome {}

    /// The membership after the change. It is the current one if nothing changes.
    record Target(Membership membership) implements Outcome {}

    /// The change is not possible for the current membership.
    record Impossible(ChangeRejection reason) implements Outcome {}

    /// Adds learners: members that receive the log and do not vote.
    ///
    /// @param addresses the new members with their addresses
    /// @param autoPromote whether the leader promotes each to voter once it has caught up
    record AddLearners(SortedMap<MemberId, String> addresses, boolean autoPromote)
            implements MembershipChange {}

    /// Adds voters, which may be new members or learners. As with every change that adds voters,
    /// they are learners until they are up to date, so only the change waits for them.
    record AddVoters(SortedMap<MemberId, String> addresses) implements MembershipChange {}

    /// Promotes learners to voters.
    record Promote(SortedSet<MemberId> learners) implements MembershipChange {}

    /// Removes voters.
    ///
    /// @param retain whether they stay as learners; otherwise their ids are retired
    record RemoveVoters(SortedSet<MemberId> voters, boolean retain) implements MembershipChange {}

    /// Replaces all voters with these.
    ///
    /// @param addresses the addresses of all new voters; existing members keep theirs
    /// @param retain whether former voters stay as learners
    record ReplaceVoters(SortedMap<MemberId, String> addresses, boolean retain)
            implements MembershipChange {}

    /// Removes learners. Their ids are retired.
    record RemoveLearners(SortedSet<MemberId> learners) implements MembershipChange {}

    /// Changes the address of a member. It must be the same member with its data: move it first,
    /// then make this change.
    record SetAddress(MemberId member, String address) implements MembershipChange {}

    /// Applies `change` only if it need not wait: all new voters have caught up, and a majority of
    /// the resulting voters is responsive, proven and able to append. Otherwise it is rejected
    /// ([ChangeRejection.NotCaughtUp], [ChangeRejection.NoMajorityLeft]).
    ///
    /// Learners that it adds count as unresponsive voters. While learners with `autoPromote` wait,
    /// it adds another such or removes a working voter only if the voters outnumber them.
    record Immediate(MembershipChange change) implements MembershipChange {}

    /// Several changes in this order, applied atomically.
    record Batch(List<MembershipChange> changes) implements MembershipChange {
        public Batch {
            changes = List.copyOf(changes);
        }
    }
}
