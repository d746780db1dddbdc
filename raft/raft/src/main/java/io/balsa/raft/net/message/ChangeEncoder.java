package io.balsa.raft.net.message;

import com.google.protobuf.ByteString;

import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.net.PeerMessage.ChangeOutcome;
import io.balsa.raft.net.PeerMessage.ChangeRequest;
import io.balsa.raft.net.PeerMessage.ChangeResponse;
import io.balsa.raft.net.PeerMessage.GroupChange;
import io.balsa.raft.transport.v1.Wire;
import io.balsa.raft.transport.v1.Wire.ChangeRejected.Reason;
import io.balsa.raft.transport.v1.Wire.MembershipChange.Kind;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Encodes forwarded changes of the group, and their outcomes.
final class ChangeEncoder {
    private ChangeEncoder() {}

    static Wire.ChangeRequest.Builder wire(ChangeRequest request) {
        var wire =
                Wire.ChangeRequest.newBuilder().setChange(request.change()).setTerm(request.term());
        switch (request.what()) {
            case GroupChange.ChangeMembership(var change, var expected) -> {
                wire.setMembers(wire(change));
                if (expected != null) {
                    wire.setExpected(MessageEncoder.wire(expected));
                }
            }
            case GroupChange.TransferLeadership(var to) ->
                    wire.setLeader(to == null ? 0 : to.value());
            case GroupChange.CatchUp(var member, var lagEntriesMax) ->
                    wire.getCatchUpBuilder()
                            .setMember(member.value())
                            .setLagEntriesMax(lagEntriesMax);
            case GroupChange.AllowRevert(var member, var isAllowed) ->
                    wire.getRevertBuilder().setMember(member.value()).setAllowed(isAllowed);
        }
        return wire;
    }

    private static Wire.MembershipChange.Builder wire(MembershipChange change) {
        return switch (change) {
            case MembershipChange.AddLearners(var addresses, var autoPromote) ->
                    addresses(Kind.ADD_LEARNERS, addresses).setAutoPromote(autoPromote);
            case MembershipChange.AddVoters(var addresses) -> addresses(Kind.ADD_VOTERS, addresses);
            case MembershipChange.Promote(var learners) -> members(Kind.PROMOTE, learners);
            case MembershipChange.RemoveVoters(var voters, var retain) ->
                    members(Kind.REMOVE_VOTERS, voters).setRetain(retain);
            case MembershipChange.ReplaceVoters(var addresses, var retain) ->
                    addresses(Kind.REPLACE_VOTERS, addresses).setRetain(retain);
            case MembershipChange.RemoveLearners(var learners) ->
                    members(Kind.REMOVE_LEARNERS, learners);
            case MembershipChange.SetAddress(var member, var address) ->
                    addresses(Kind.SET_ADDRESS, Map.of(member, address));
            case MembershipChange.Immediate(var inner) -> changes(Kind.IMMEDIATE, List.of(inner));
            case MembershipChange.Batch(var changes) -> changes(Kind.BATCH, changes);
        };
    }

    private static Wire.MembershipChange.Builder addresses(
            Kind kind, Map<MemberId, String> addresses) {
        var change = Wire.MembershipChange.newBuilder().setKind(kind);
        addresses.forEach((member, address) ->
                change.addMembersBuilder().setMember(member.value()).setAddress(address));
        return change;
    }

    private static Wire.MembershipChange.Builder members(Kind kind, SortedSet<MemberId> members) {
        var change = Wire.MembershipChange.newBuilder().setKind(kind);
        members.forEach(member -> change.addMembersBuilder().setMember(member.value()));
        return change;
    }

    private static Wire.MembershipChange.Builder changes(Kind kind, List<MembershipChange> parts) {
        var change = Wire.MembershipChange.newBuilder().setKind(kind);
        parts.forEach(part -> change.addChanges(wire(part)));
        return change;
    }

    static Wire.ChangeResponse.Builder wire(ChangeResponse response) {
        var wire = Wire.ChangeResponse.newBuilder().setChange(response.change());
        return switch (response.outcome()) {
            case ChangeOutcome.Pending() ->
                    wire.setPending(Wire.ChangePending.getDefaultInstance());
            case ChangeOutcome.Done(var reached) ->
                    wire.setDone(
                            Wire.ChangeDone.newBuilder()
                                    .setEntry(MessageEncoder.wire(reached.id()))
                                    .setMembership(
                                            ByteString.copyFrom(
                                                    MembershipFormat.encode(
                                                            reached.membership()))));
            case ChangeOutcome.Rejected(var reason) -> wire.setRejected(wire(reason));
        };
    }

    private static Wire.ChangeRejected.Builder wire(ChangeRejection rejection) {
        return switch (rejection) {
            case ChangeRejection.NotLeader(var leader) -> about(Reason.NOT_LEADER, leader);
            case ChangeRejection.NotReady() -> because(Reason.NOT_READY);
            case ChangeRejection.InProgress(var id) -> about(Reason.IN_PROGRESS, id);
            case ChangeRejection.TooManyNoOpChanges(var limit) ->
                    because(Reason.TOO_MANY_NO_OP_CHANGES).setLimit(limit);
            case ChangeRejection.MembershipMismatch(var id) ->
                    about(Reason.MEMBERSHIP_MISMATCH, id);
            case ChangeRejection.GroupExists(var id) -> about(Reason.GROUP_EXISTS, id);
            case ChangeRejection.EmptyMembership() -> because(Reason.EMPTY_MEMBERSHIP);
            case ChangeRejection.NoMajorityLeft(var responsive, var voters) ->
                    because(Reason.NO_MAJORITY_LEFT).setResponsive(responsive).setLimit(voters);
            case ChangeRejection.MemberRelated reason -> about(reasonOf(reason), reason.member());
            case ChangeRejection.Transferring(var to) -> about(Reason.TRANSFERRING, to);
            case ChangeRejection.TransferTimedOut(var to) -> about(Reason.TRANSFER_TIMED_OUT, to);
            case ChangeRejection.NoQuorumToElect() -> because(Reason.NO_QUORUM_TO_ELECT);
            case ChangeRejection.LeadershipLost() -> because(Reason.LEADERSHIP_LOST);
        };
    }

    private static Reason reasonOf(ChangeRejection.MemberRelated rejection) {
        return switch (rejection) {
            case ChangeRejection.UnknownMember unused -> Reason.UNKNOWN_MEMBER;
            case ChangeRejection.MemberExists unused -> Reason.MEMBER_EXISTS;
            case ChangeRejection.ReusedId unused -> Reason.REUSED_ID;
            case ChangeRejection.NotCaughtUp unused -> Reason.NOT_CAUGHT_UP;
            case ChangeRejection.CancelledByRemoval unused -> Reason.CANCELLED_BY_REMOVAL;
            case ChangeRejection.NotAnInitialVoter unused -> Reason.NOT_AN_INITIAL_VOTER;
            case ChangeRejection.NotAVoter unused -> Reason.NOT_A_VOTER;
            case ChangeRejection.TooFarBehind unused -> Reason.TOO_FAR_BEHIND;
        };
    }

    private static Wire.ChangeRejected.Builder because(Reason reason) {
        return Wire.ChangeRejected.newBuilder().setReason(reason);
    }

    private static Wire.ChangeRejected.Builder about(Reason reason, @Nullable MemberId member) {
        return because(reason).setMember(member == null ? 0 : member.value());
    }

    private static Wire.ChangeRejected.Builder about(Reason reason, EntryId entry) {
        return because(reason).setEntry(MessageEncoder.wire(entry));
    }
}
