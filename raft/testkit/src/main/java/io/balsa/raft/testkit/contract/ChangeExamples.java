package io.balsa.raft.testkit.contract;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.ChangeOutcome;
import io.balsa.raft.net.PeerMessage.ChangeRequest;
import io.balsa.raft.net.PeerMessage.ChangeResponse;
import io.balsa.raft.net.PeerMessage.GroupChange;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Example messages about forwarded changes of the group: every change and every outcome.
final class ChangeExamples {
    private static final MemberId THREE = MemberId.of(3);
    private static final EntryId ENTRY = new EntryId(5, 70);

    private ChangeExamples() {}

    static List<PeerMessage> all() {
        var messages = new ArrayList<PeerMessage>();
        messages.add(new ChangeRequest(-7, 6, new GroupChange.TransferLeadership(null)));
        messages.add(new ChangeRequest(8, 6, new GroupChange.TransferLeadership(THREE)));
        messages.add(new ChangeRequest(8, 6, new GroupChange.CatchUp(THREE, 100)));
        messages.add(new ChangeRequest(8, 6, new GroupChange.AllowRevert(THREE, true)));
        messages.add(
                new ChangeRequest(
                        9,
                        6,
                        new GroupChange.ChangeMembership(
                                new MembershipChange.Batch(changes()), ENTRY)));
        for (var change : changes()) {
            messages.add(new ChangeRequest(10, 6, new GroupChange.ChangeMembership(change, null)));
        }
        var reached = new MembershipEntry(ENTRY, Membership.ofVoters(addresses()));
        messages.add(new ChangeResponse(10, new ChangeOutcome.Pending()));
        messages.add(new ChangeResponse(10, new ChangeOutcome.Done(reached)));
        for (var rejection : rejections()) {
            messages.add(new ChangeResponse(11, new ChangeOutcome.Rejected(rejection)));
        }
        return messages;
    }

    private static List<MembershipChange> changes() {
        return List.of(
                new MembershipChange.AddLearners(addresses(), true),
                new MembershipChange.AddVoters(addresses()),
                new MembershipChange.Promote(members()),
                new MembershipChange.RemoveVoters(members(), true),
                new MembershipChange.ReplaceVoters(addresses(), true),
                new MembershipChange.RemoveLearners(members()),
                new MembershipChange.SetAddress(THREE, "elsewhere:2380"),
                new MembershipChange.Immediate(
                        new MembershipChange.RemoveVoters(members(), false)));
    }

    private static List<ChangeRejection> rejections() {
        return List.of(
                new ChangeRejection.NotLeader(null),
                new ChangeRejection.NotLeader(THREE),
                new ChangeRejection.NotReady(),
                new ChangeRejection.InProgress(ENTRY),
                new ChangeRejection.TooManyNoOpChanges(1_024),
                new ChangeRejection.MembershipMismatch(ENTRY),
                new ChangeRejection.GroupExists(ENTRY),
                new ChangeRejection.EmptyMembership(),
                new ChangeRejection.NoMajorityLeft(1, 2),
                new ChangeRejection.UnknownMember(THREE),
                new ChangeRejection.MemberExists(THREE),
                new ChangeRejection.ReusedId(THREE),
                new ChangeRejection.NotCaughtUp(THREE),
                new ChangeRejection.CancelledByRemoval(THREE),
                new ChangeRejection.NotAnInitialVoter(THREE),
                new ChangeRejection.NotAVoter(THREE),
                new ChangeRejection.TooFarBehind(THREE),
                new ChangeRejection.Transferring(THREE),
                new ChangeRejection.TransferTimedOut(THREE),
                new ChangeRejection.NoQuorumToElect(),
                new ChangeRejection.LeadershipLost());
    }

    private static SortedMap<MemberId, String> addresses() {
        var addresses = new TreeMap<MemberId, String>();
        addresses.put(MemberId.of(1), "one:2380");
        addresses.put(THREE, "three:2380");
        return addresses;
    }

    private static SortedSet<MemberId> members() {
        return new TreeSet<>(addresses().keySet());
    }
}
