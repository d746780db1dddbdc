package io.balsa.raft.node.apply;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.limit.QueueBudget;

/// Converts a [Rejection] or a [ChangeRejection] into the exception that the caller gets.
public final class RejectionExceptions {
    private RejectionExceptions() {}

    public static RaftException asException(Rejection rejection) {
        return switch (rejection) {
            case Rejection.NotLeader(var leader) ->
                    new RaftException.NoLeader(
                            leader == null
                                    ? "no leader is currently known; retry shortly"
                                    : "member " + leader + " is the leader now; retry");
            case Rejection.TooManyUncommitted(var limit) ->
                    overloaded("commands waiting for a quorum", "uncommittedEntriesMax", limit);
            case Rejection.TooManyUncommittedBytes(var limit) ->
                    overloaded(
                            "bytes of commands waiting for a quorum", "uncommittedBytesMax", limit);
            case Rejection.TooManyUnapplied(var limit) ->
                    overloaded("bytes waiting to be applied", "unappliedBytesMax", limit);
            case Rejection.TooManyReads(var limit) ->
                    overloaded("reads waiting for a quorum", "waitingReadsMax", limit);
            case Rejection.Transferring(var to) ->
                    new RaftException.NoLeader(
                            "leadership is being transferred to member " + to + "; retry shortly");
            case Rejection.LogFull() ->
                    new RaftException.Overloaded(
                            "logBytesMax",
                            "the logs on this host or on the leader's are too long"
                                    + " (logBytesMax, or half of memoryBytesMax), and this one"
                                    + " has yet to be compacted; back off and retry");
            case Rejection.DiskFull() ->
                    new RaftException.DiskFull(
                            "the leader's disk is full; free some space, then retry");
            case Rejection.DiskStalled() ->
                    new RaftException.NoLeader(
                            "the leader's disk is stalled, or it is freeing space; retry shortly");
        };
    }

    /// A limit was exceeded.
    ///
    /// @param what what there are too many of, as in "commands waiting for a quorum"
    /// @param limit the name of the limit
    public static RaftException.Overloaded overloaded(String what, String limit, long value) {
        return new QueueBudget.Limit(what, limit, value).exceeded();
    }

    public static RaftException.NoLeader removed() {
        return new RaftException.NoLeader(
                "this member was removed from its group: try another member");
    }

    public static RaftException.TermMismatch termMismatch(long expected) {
        return new RaftException.TermMismatch(
                ("the command was restricted to the leader of term %d, which is no"
                                + " longer the leader")
                        .formatted(expected));
    }

    public static RaftException.ChangeRejected asException(
            ChangeRejection reason, Membership membership) {
        return new RaftException.ChangeRejected(reason, message(reason, membership));
    }

    private static String message(ChangeRejection reason, Membership membership) {
        return switch (reason) {
            case ChangeRejection.NotLeader(var leader) ->
                    leader == null
                            ? "only the leader can do this, and none is currently known; retry"
                                    + " shortly"
                            : "only the leader can do this: send the request to member %s at %s"
                                    .formatted(leader, membership.addresses().get(leader));
            case ChangeRejection.NotReady() ->
                    "the leader was just elected and has not heard from its followers"
                            + " yet; retry shortly";
            case ChangeRejection.InProgress(var id) ->
                    ("the change that began with entry %s is still in progress; wait"
                                            + " for it, then check")
                                    .formatted(id)
                            + " the membership again";
            case ChangeRejection.TooManyNoOpChanges(var limit) ->
                    ("too many no-op changes waiting for a quorum (noOpChangesMax"
                                    + " = %d); wait for them, then retry")
                            .formatted(limit);
            case ChangeRejection.MembershipMismatch(var actual) ->
                    "the membership has changed and is now that of entry %s;".formatted(actual)
                            + " read it again";
            case ChangeRejection.GroupExists(var id) ->
                    "this member already belongs to a group, with the membership of entry %s"
                            .formatted(id);
            case ChangeRejection.EmptyMembership() -> "the change would leave no voters";
            case ChangeRejection.NoMajorityLeft(var responsive, var voters) ->
                    ("only %d of the %d resulting voters are reachable and able to vote; start the"
                                    + " others, check their disks, or wait until they have"
                                    + " caught up")
                            .formatted(responsive, voters);
            case ChangeRejection.MemberRelated about -> message(about);
            case ChangeRejection.TransferRelated about -> message(about);
            case ChangeRejection.LeadershipLost() ->
                    "the leader lost leadership; the next leader may complete or roll"
                            + " back the change, and learners that were still catching up stay"
                            + " learners: check the membership, then retry if necessary";
        };
    }

    private static String message(ChangeRejection.TransferRelated reason) {
        return switch (reason) {
            case ChangeRejection.Transferring(var to) ->
                    "leadership is being transferred to member %s; retry there shortly"
                            .formatted(to);
            case ChangeRejection.TransferTimedOut(var to) ->
                    "the leadership transfer to member %s timed out; the leader is unchanged"
                            .formatted(to);
            case ChangeRejection.NoQuorumToElect() ->
                    "the leader's disk does not accept writes, and too few other"
                            + " members are writable to elect a new leader, so it remains"
                            + " leader. Repair its disk or start the members that are down,"
                            + " then retry";
        };
    }

    private static String message(ChangeRejection.MemberRelated reason) {
        return switch (reason) {
            case ChangeRejection.UnknownMember(var member) ->
                    ("there is no member %s, or it does not have the role that the"
                                    + " change requires")
                            .formatted(member);
            case ChangeRejection.MemberExists(var member) ->
                    ("member %s already exists, at another address or as a voter; if"
                                            + " it moved,")
                                    .formatted(member)
                            + " change its address";
            case ChangeRejection.ReusedId(var member) ->
                    "the id %s belonged to a removed member and cannot be reused; give"
                                    .formatted(member)
                            + " the new member a different id";
            case ChangeRejection.NotCaughtUp(var member) ->
                    "member %s is behind or unreachable, so it remains a learner;".formatted(member)
                            + " retry when it has caught up";
            case ChangeRejection.CancelledByRemoval(var member) ->
                    "the change was cancelled because member %s was removed while catching"
                                    .formatted(member)
                            + " up; check the membership again";
            case ChangeRejection.NotAnInitialVoter(var member) ->
                    ("member %s is not a voter of the initial membership; send the"
                                    + " request to one that is")
                            .formatted(member);
            case ChangeRejection.NotAVoter(var member) ->
                    ("member %s is not a voter, so it cannot become leader; a learner must"
                                    + " be promoted first")
                            .formatted(member);
            case ChangeRejection.TooFarBehind(var member) ->
                    ("member %s is unreachable or too far behind to become leader;"
                                            + " wait until it has")
                                    .formatted(member)
                            + " caught up, or choose another member";
        };
    }

    /// The failure of a command that was forwarded to `leader`.
    public static RaftException noResponse(MemberId leader) {
        return new RaftException.OutcomeUnknown(
                "no response from the leader (member %s), which may have accepted the command"
                        .formatted(leader));
    }
}
