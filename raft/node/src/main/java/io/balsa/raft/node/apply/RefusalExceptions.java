package io.balsa.raft.node.apply;

import io.balsa.raft.core.ChangeRejection;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.node.RaftException;

/// What a caller is told of a [Rejection] or a [ChangeRejection].
public final class RefusalExceptions {
    private RefusalExceptions() {}

    public static RaftException asException(Rejection refusal) {
        return switch (refusal) {
            case Rejection.NotLeader(var leader) ->
                    new RaftException.NoLeader(
                            leader == null
                                    ? "no leader is known at the moment; try again soon"
                                    : "member " + leader + " leads now; try again");
            case Rejection.TooManyUncommitted(var limit) ->
                    overloaded("commands wait for a quorum", "uncommittedEntriesMax", limit);
            case Rejection.TooManyUncommittedBytes(var limit) ->
                    overloaded("bytes of commands wait for a quorum", "uncommittedBytesMax", limit);
            case Rejection.TooManyUnapplied(var limit) ->
                    overloaded("bytes wait to be applied", "unappliedBytesMax", limit);
            case Rejection.TooManyReads(var limit) ->
                    overloaded("reads wait for a quorum", "waitingReadsMax", limit);
            case Rejection.Transferring(var to) ->
                    new RaftException.NoLeader(
                            "leadership is being handed over to member " + to + "; try again soon");
            case Rejection.DiskFull() ->
                    new RaftException.DiskFull(
                            "the leader's disk is full; make room on it, then try again");
            case Rejection.DiskStalled() ->
                    new RaftException.NoLeader(
                            "the leader's disk does not answer, and no other member can take over;"
                                    + " try again soon");
        };
    }

    /// A limit is in the way.
    ///
    /// @param what what there are too many of, as in "commands wait for a quorum"
    /// @param limit the name of the limit
    public static RaftException.Overloaded overloaded(String what, String limit, long value) {
        return new RaftException.Overloaded(
                limit,
                "too many %s (%s = %d); slow down and try again".formatted(what, limit, value));
    }

    public static RaftException.NoLeader removed() {
        return new RaftException.NoLeader(
                "this member was removed from its group: ask another member");
    }

    public static RaftException.TermMismatch otherTerm(long expected) {
        return new RaftException.TermMismatch(
                "the command was meant for the leader of term %d, which leads no more"
                        .formatted(expected));
    }

    public static RaftException.ChangeRejected asException(
            ChangeRejection reason, Membership membership) {
        return new RaftException.ChangeRejected(reason, sentence(reason, membership));
    }

    private static String sentence(ChangeRejection reason, Membership membership) {
        return switch (reason) {
            case ChangeRejection.NotLeader(var leader) ->
                    leader == null
                            ? "only the leader can do this, and none is known at the moment; try"
                                    + " again soon"
                            : "only the leader can do this: ask member %s at %s"
                                    .formatted(leader, membership.addresses().get(leader));
            case ChangeRejection.NotReady() ->
                    "the leader has just begun to lead and does not know the others yet; try again"
                            + " soon";
            case ChangeRejection.InProgress(var id) ->
                    "the change that began with entry %s is not complete; wait for it, then look at"
                                    .formatted(id)
                            + " the membership again";
            case ChangeRejection.TooManyNoOpChanges(var limit) ->
                    ("too many changes that alter nothing wait for a quorum (unalteredChangesMax ="
                                    + " %d); wait for these, then ask again")
                            .formatted(limit);
            case ChangeRejection.MembershipMismatch(var actual) ->
                    "the membership is not the expected one any more, it is that of entry %s now;"
                                    .formatted(actual)
                            + " look at it again";
            case ChangeRejection.GroupExists(var id) ->
                    "this member belongs to a group already, with the membership of entry %s"
                            .formatted(id);
            case ChangeRejection.EmptyMembership() ->
                    "no voter would be left, and with none the group could decide nothing any more";
            case ChangeRejection.NoMajorityLeft(var answering, var voters) ->
                    ("of the %d voters that there would be, only %d answer, which is no majority;"
                                    + " start the others first")
                            .formatted(voters, answering);
            case ChangeRejection.MemberRelated about -> sentence(about);
            case ChangeRejection.TransferRelated about -> sentence(about);
            case ChangeRejection.LeadershipLost() ->
                    "the leader stopped leading; the next one may complete the change or take it"
                            + " back, and leaves those learners that it still waited for: look at"
                            + " the membership, then ask again if need be";
        };
    }

    private static String sentence(ChangeRejection.TransferRelated reason) {
        return switch (reason) {
            case ChangeRejection.Transferring(var to) ->
                    "leadership is being handed over to member %s; ask that one, soon"
                            .formatted(to);
            case ChangeRejection.TransferTimedOut(var to) ->
                    "member %s did not take over in time; the leader is the same as before"
                            .formatted(to);
            case ChangeRejection.NoQuorumToElect() ->
                    "the leader's disk takes no writes, and without it too few members could write"
                            + " to elect another leader; it goes on leading. Mend its disk, or"
                            + " start members that are down, then ask again";
        };
    }

    private static String sentence(ChangeRejection.MemberRelated reason) {
        return switch (reason) {
            case ChangeRejection.UnknownMember(var member) ->
                    ("the group has no member %s, or it does not have the role that the change "
                                    + "needs")
                            .formatted(member);
            case ChangeRejection.MemberExists(var member) ->
                    "the group has a member %s already, elsewhere or as a voter; if it moved,"
                                    .formatted(member)
                            + " change its address";
            case ChangeRejection.ReusedId(var member) ->
                    "the id %s belonged to a member that was removed, and is never used again; give"
                                    .formatted(member)
                            + " the new member another one";
            case ChangeRejection.NotCaughtUp(var member) ->
                    "member %s lacks entries or does not answer, so it is a learner for now; ask"
                                    .formatted(member)
                            + " again when it is up to date";
            case ChangeRejection.CancelledByRemoval(var member) ->
                    "the change waited for member %s to catch up, and is off since somebody removed"
                                    .formatted(member)
                            + " it; look at the membership again";
            case ChangeRejection.NotAnInitialVoter(var member) ->
                    "member %s is no voter of the first membership; tell one that is"
                            .formatted(member);
            case ChangeRejection.NotAVoter(var member) ->
                    "member %s does not vote, so it cannot lead; make it a voter first"
                            .formatted(member);
            case ChangeRejection.TooFarBehind(var member) ->
                    "member %s does not answer or lacks too many entries to lead; wait until it has"
                                    .formatted(member)
                            + " caught up, or name another one";
        };
    }
}
