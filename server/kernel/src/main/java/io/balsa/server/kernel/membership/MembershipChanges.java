package io.balsa.server.kernel.membership;

import static java.util.function.Predicate.not;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddLearner;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddNewMember;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Immediate;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Move;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Promote;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Remove;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.ReplaceVoters;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Transfer;
import io.balsa.server.kernel.membership.ClusterAdmin.MemberAddressCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Converts a request into a [MembershipChange], given the current membership. Whether it is safe
/// is decided only by the Raft core of the leader.
final class MembershipChanges {
    private MembershipChanges() {}

    /// @throws RequestFailure if the request is invalid
    static MembershipChange of(ClusterChange request, Membership membership) throws RequestFailure {
        return switch (request) {
            case AddLearner learner -> learner(learner, membership);
            case AddNewMember(var address, var autoPromote) ->
                    learner(new AddLearner(newId(membership), address, autoPromote, 0), membership);
            case Promote(var learners) -> new MembershipChange.Promote(learners);
            case ReplaceVoters(var voters, var retain) ->
                    immediateUnless(
                            !membership.voters().containsAll(voters.keySet()),
                            new MembershipChange.ReplaceVoters(
                                    reached(voters, membership), retain));
            case Remove(var members, var waits) ->
                    immediateUnless(waits, removal(members, membership));
            case Move(var addresses) -> move(addresses, membership);
            case Immediate(var inner) -> new MembershipChange.Immediate(of(inner, membership));
            case Transfer _ ->
                    throw new IllegalArgumentException(
                            "a leadership transfer is not a membership change");
        };
    }

    private static MembershipChange immediateUnless(boolean waits, MembershipChange change) {
        return waits ? change : new MembershipChange.Immediate(change);
    }

    /// Ids of removed members are never used again. After the highest, it begins anew at 1.
    private static MemberId newId(Membership membership) {
        var known = new TreeSet<>(membership.members());
        known.addAll(membership.retired());
        var last = known.isEmpty() ? 0 : known.last().value();
        return Stream.iterate(last % Long.MAX_VALUE + 1, id -> id + 1)
                .map(MemberId::of)
                .filter(not(known::contains))
                .findFirst()
                .orElseThrow();
    }

    /// The address of a learner can be changed at the same time, because it does not vote.
    private static MembershipChange learner(AddLearner learner, Membership membership)
            throws RequestFailure {
        var member = learner.member();
        MemberAddressCheck.check(member, learner.address());
        var moved = new TreeMap<>(Map.of(member, learner.address()));
        MemberAddressCheck.checkFree(moved, membership);
        var known = membership.addresses().get(member);
        if (membership.isVoter(member)) {
            if (learner.address().equals(known)) {
                return new MembershipChange.Batch(List.of());
            }
            throw RequestFailure.rejected(
                    Reason.CHANGE_REJECTED,
                    "member %s is already a voter at %s; if its address is now %s, move it"
                            .formatted(member, known, learner.address()));
        }
        var add = new MembershipChange.AddLearners(moved, learner.autoPromote());
        return membership.learners().contains(member)
                ? new MembershipChange.Batch(
                        List.of(new MembershipChange.SetAddress(member, learner.address()), add))
                : add;
    }

    private static MembershipChange move(
            SortedMap<MemberId, String> addresses, Membership membership) throws RequestFailure {
        MemberAddressCheck.check(addresses);
        MemberAddressCheck.checkFree(addresses, membership);
        var changes = new ArrayList<MembershipChange>();
        addresses.forEach(
                (member, address) -> changes.add(new MembershipChange.SetAddress(member, address)));
        return new MembershipChange.Batch(changes);
    }

    private static SortedMap<MemberId, String> reached(
            SortedMap<MemberId, String> voters, Membership membership) throws RequestFailure {
        var reached = new TreeMap<MemberId, String>();
        for (var entry : voters.entrySet()) {
            var member = entry.getKey();
            var given = entry.getValue();
            var address = given.isEmpty() ? membership.addresses().getOrDefault(member, "") : given;
            if (address.isEmpty()) {
                throw RequestFailure.rejected(
                        Reason.UNKNOWN_MEMBER,
                        ("the cluster has no member %s yet: add it as a learner, with its"
                                        + " address")
                                .formatted(member));
            }
            if (!given.isEmpty()) {
                MemberAddressCheck.check(member, given);
            }
            reached.put(member, address);
        }
        return reached;
    }

    /// Removing an already removed member succeeds. Removing one that never existed is an error.
    private static MembershipChange removal(SortedSet<MemberId> members, Membership membership)
            throws RequestFailure {
        var voters = new TreeSet<MemberId>();
        var learners = new TreeSet<MemberId>();
        for (var member : members) {
            if (membership.isVoter(member)) {
                voters.add(member);
            } else if (membership.learners().contains(member)) {
                learners.add(member);
            } else if (!membership.retired().contains(member)) {
                throw RequestFailure.rejected(
                        Reason.UNKNOWN_MEMBER, "the cluster has no member " + member);
            }
        }
        return new MembershipChange.Batch(
                List.of(
                        new MembershipChange.RemoveVoters(voters, false),
                        new MembershipChange.RemoveLearners(learners)));
    }
}
