package io.balsa.raft.net.message;

import static io.balsa.raft.net.message.MessageDecoder.entryId;
import static io.balsa.raft.net.message.MessageDecoder.nonNegative;
import static io.balsa.raft.net.protocol.MalformedFrame.require;

import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage.ChangeOutcome;
import io.balsa.raft.net.PeerMessage.ChangeRequest;
import io.balsa.raft.net.PeerMessage.ChangeResponse;
import io.balsa.raft.net.PeerMessage.GroupChange;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.transport.v1.Wire;

import java.util.ArrayList;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decodes forwarded changes of the group, and their outcomes.
final class ChangeDecoder {
    private ChangeDecoder() {}

    static ChangeRequest request(Wire.ChangeRequest wire) throws MalformedFrame {
        var what =
                switch (wire.getWhatCase()) {
                    case MEMBERS -> {
                        var change = change(wire.getMembers());
                        MembershipFormat.checkAddresses(change.addresses());
                        yield new GroupChange.ChangeMembership(
                                change, wire.hasExpected() ? entryId(wire.getExpected()) : null);
                    }
                    case LEADER ->
                            new GroupChange.TransferLeadership(
                                    wire.getLeader() == 0 ? null : MemberId.of(wire.getLeader()));
                    case CATCH_UP ->
                            new GroupChange.CatchUp(
                                    MemberId.of(wire.getCatchUp().getMember()),
                                    nonNegative(wire.getCatchUp().getLagEntriesMax(), "lag"));
                    case REVERT ->
                            new GroupChange.AllowRevert(
                                    MemberId.of(wire.getRevert().getMember()),
                                    wire.getRevert().getAllowed());
                    case WHAT_NOT_SET -> throw new MalformedFrame("unknown type of change request");
                };
        return new ChangeRequest(wire.getChange(), MessageDecoder.term(wire.getTerm()), what);
    }

    private static MembershipChange change(Wire.MembershipChange wire) throws MalformedFrame {
        return switch (wire.getKind()) {
            case ADD_LEARNERS ->
                    new MembershipChange.AddLearners(addresses(wire), wire.getAutoPromote());
            case ADD_VOTERS -> new MembershipChange.AddVoters(addresses(wire));
            case PROMOTE -> new MembershipChange.Promote(members(wire));
            case REMOVE_VOTERS ->
                    new MembershipChange.RemoveVoters(members(wire), wire.getRetain());
            case REPLACE_VOTERS ->
                    new MembershipChange.ReplaceVoters(addresses(wire), wire.getRetain());
            case REMOVE_LEARNERS -> new MembershipChange.RemoveLearners(members(wire));
            case SET_ADDRESS -> {
                require(wire.getMembersCount() == 1, "an address change has exactly one member");
                var moved = wire.getMembers(0);
                yield new MembershipChange.SetAddress(
                        MemberId.of(moved.getMember()), moved.getAddress());
            }
            case IMMEDIATE -> {
                require(
                        wire.getChangesCount() == 1,
                        "an immediate change wraps exactly one change");
                yield new MembershipChange.Immediate(change(wire.getChanges(0)));
            }
            case BATCH -> {
                var changes = new ArrayList<MembershipChange>();
                for (var each : wire.getChangesList()) {
                    changes.add(change(each));
                }
                yield new MembershipChange.Batch(changes);
            }
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                    throw new MalformedFrame("unknown kind of membership change");
        };
    }

    private static SortedMap<MemberId, String> addresses(Wire.MembershipChange wire) {
        var addresses = new TreeMap<MemberId, String>();
        for (var member : wire.getMembersList()) {
            addresses.put(MemberId.of(member.getMember()), member.getAddress());
        }
        return addresses;
    }

    private static SortedSet<MemberId> members(Wire.MembershipChange wire) {
        return new TreeSet<>(addresses(wire).keySet());
    }

    static ChangeResponse response(Wire.ChangeResponse wire) throws MalformedFrame {
        var outcome =
                switch (wire.getOutcomeCase()) {
                    case PENDING -> new ChangeOutcome.Pending();
                    case DONE -> {
                        var done = wire.getDone();
                        var payload = done.getMembership().asReadOnlyByteBuffer();
                        yield new ChangeOutcome.Done(
                                new MembershipEntry(
                                        entryId(done.getEntry()),
                                        MembershipFormat.decode(payload)));
                    }
                    case REJECTED -> new ChangeOutcome.Rejected(rejection(wire.getRejected()));
                    case OUTCOME_NOT_SET -> throw new MalformedFrame("unknown outcome of a change");
                };
        return new ChangeResponse(wire.getChange(), outcome);
    }

    private static ChangeRejection rejection(Wire.ChangeRejected wire) throws MalformedFrame {
        return switch (wire.getReason()) {
            case NOT_LEADER ->
                    new ChangeRejection.NotLeader(wire.getMember() == 0 ? null : member(wire));
            case NOT_READY -> new ChangeRejection.NotReady();
            case IN_PROGRESS -> new ChangeRejection.InProgress(entryId(wire.getEntry()));
            case TOO_MANY_NO_OP_CHANGES -> new ChangeRejection.TooManyNoOpChanges(wire.getLimit());
            case MEMBERSHIP_MISMATCH ->
                    new ChangeRejection.MembershipMismatch(entryId(wire.getEntry()));
            case GROUP_EXISTS -> new ChangeRejection.GroupExists(entryId(wire.getEntry()));
            case EMPTY_MEMBERSHIP -> new ChangeRejection.EmptyMembership();
            case NO_MAJORITY_LEFT ->
                    new ChangeRejection.NoMajorityLeft(
                            (int) nonNegative(wire.getResponsive(), "responsive"),
                            (int) nonNegative(wire.getLimit(), "voters"));
            case TRANSFERRING -> new ChangeRejection.Transferring(member(wire));
            case TRANSFER_TIMED_OUT -> new ChangeRejection.TransferTimedOut(member(wire));
            case NO_QUORUM_TO_ELECT -> new ChangeRejection.NoQuorumToElect();
            case LEADERSHIP_LOST -> new ChangeRejection.LeadershipLost();
            default -> aboutMember(wire);
        };
    }

    private static ChangeRejection aboutMember(Wire.ChangeRejected wire) throws MalformedFrame {
        return switch (wire.getReason()) {
            case UNKNOWN_MEMBER -> new ChangeRejection.UnknownMember(member(wire));
            case MEMBER_EXISTS -> new ChangeRejection.MemberExists(member(wire));
            case REUSED_ID -> new ChangeRejection.ReusedId(member(wire));
            case NOT_CAUGHT_UP -> new ChangeRejection.NotCaughtUp(member(wire));
            case CANCELLED_BY_REMOVAL -> new ChangeRejection.CancelledByRemoval(member(wire));
            case NOT_AN_INITIAL_VOTER -> new ChangeRejection.NotAnInitialVoter(member(wire));
            case NOT_A_VOTER -> new ChangeRejection.NotAVoter(member(wire));
            case TOO_FAR_BEHIND -> new ChangeRejection.TooFarBehind(member(wire));
            default -> throw new MalformedFrame("unknown rejection reason");
        };
    }

    private static MemberId member(Wire.ChangeRejected wire) {
        return MemberId.of(wire.getMember());
    }
}
