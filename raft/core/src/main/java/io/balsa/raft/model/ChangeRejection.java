package io.balsa.raft.model;

import org.jspecify.annotations.Nullable;

/// Why a member rejected a bootstrap, a membership change or a leadership transfer.
public sealed interface ChangeRejection {
    /// The reason concerns one member.
    sealed interface MemberRelated extends ChangeRejection {
        MemberId member();
    }

    /// The reason concerns a leadership transfer.
    sealed interface TransferRelated extends ChangeRejection {}

    /// This member is not the leader. `leader` is null if unknown.
    record NotLeader(@Nullable MemberId leader) implements ChangeRejection {}

    /// The leader has not yet committed an entry in its term, so it does not know what earlier
    /// leaders committed. Retry shortly.
    record NotReady() implements ChangeRejection {}

    /// An earlier change, in entry `id`, is still in progress.
    record InProgress(EntryId id) implements ChangeRejection {}

    /// `limit` no-op changes are already waiting for a quorum to confirm this leader. Retry
    /// shortly.
    record TooManyNoOpChanges(long limit) implements ChangeRejection {}

    /// The current membership is not the expected one; it is in entry `actual`.
    record MembershipMismatch(EntryId actual) implements ChangeRejection {}

    /// This member already belongs to a group. Its membership is in entry `membership`.
    record GroupExists(EntryId membership) implements ChangeRejection {}

    /// The change would leave no voters.
    record EmptyMembership() implements ChangeRejection {}

    /// Only `responsive` of the resulting `voters` are responding, proven and able to append.
    /// Without a majority, neither this change nor anything after it could be committed.
    record NoMajorityLeft(int responsive, int voters) implements ChangeRejection {}

    /// The group has no such member, or the member does not have the role that the change requires.
    record UnknownMember(MemberId member) implements MemberRelated {}

    /// The group already has this member, with another address or as a voter.
    record MemberExists(MemberId member) implements MemberRelated {}

    /// The id belongs to a removed member. Ids are never reused: the removed member may still be
    /// running, and its votes and acknowledgements must not be attributed to another member.
    record ReusedId(MemberId member) implements MemberRelated {}

    /// A member to be promoted is behind, and either has been unresponsive for too long or the
    /// change was not allowed to wait. It stays a learner. Retry once it has caught up.
    record NotCaughtUp(MemberId member) implements MemberRelated {}

    /// This member was removed while the change was waiting for it to catch up.
    record CancelledByRemoval(MemberId member) implements MemberRelated {}

    /// Only one of a new group's voters can bootstrap it, and this member is not among them.
    record NotAnInitialVoter(MemberId member) implements MemberRelated {}

    /// Only voters can become leader.
    record NotAVoter(MemberId member) implements MemberRelated {}

    /// The member is unresponsive, or too far behind to take over soon.
    record TooFarBehind(MemberId member) implements MemberRelated {}

    /// Leadership is being transferred to `to`.
    record Transferring(MemberId to) implements TransferRelated {}

    /// `to` did not become leader in time.
    record TransferTimedOut(MemberId to) implements TransferRelated {}

    /// This member's disk is unwritable, and the remaining voters are not a quorum that could
    /// persist votes for the next leader.
    record NoQuorumToElect() implements TransferRelated {}

    /// This member lost leadership. If a membership change had started, the next leader either
    /// completes it or it is rolled back. If it was still waiting for new voters to catch up, it is
    /// abandoned: they stay learners, and no later leader promotes them automatically. Retry the
    /// change.
    record LeadershipLost() implements ChangeRejection {}
}
