package io.balsa.raft.core;

import org.jspecify.annotations.Nullable;

/// Why a member did not create a group, change the membership, or transfer leadership.
public sealed interface ChangeRejection {
    /// The reason concerns one member.
    sealed interface MemberRelated extends ChangeRejection {
        MemberId member();
    }

    /// The reason concerns a leadership transfer.
    sealed interface TransferRelated extends ChangeRejection {}

    /// This member does not lead. `leader` is the one that does; null if unknown.
    record NotLeader(@Nullable MemberId leader) implements ChangeRejection {}

    /// The leader has not committed an entry of its term yet, so it does not know what earlier
    /// leaders committed. Try again soon.
    record NotReady() implements ChangeRejection {}

    /// An earlier change is not complete. Its entry is `id`.
    record InProgress(EntryId id) implements ChangeRejection {}

    /// `limit` changes without effect already wait for a quorum to confirm this leader. Try again
    /// soon.
    record TooManyNoOpChanges(long limit) implements ChangeRejection {}

    /// The current membership is not the expected one, but that of entry `actual`.
    record MembershipMismatch(EntryId actual) implements ChangeRejection {}

    /// This member already belongs to a group. Its membership is in entry `membership`.
    record GroupExists(EntryId membership) implements ChangeRejection {}

    /// There would be no voter.
    record EmptyMembership() implements ChangeRejection {}

    /// Of the `voters` that there would be, only `responsive` answer. Without a majority, neither
    /// this change nor anything later could be committed.
    record NoMajorityLeft(int responsive, int voters) implements ChangeRejection {}

    /// The group has no such member, or the member does not have the role that the change requires.
    record UnknownMember(MemberId member) implements MemberRelated {}

    /// The group already has this member, with another address or as a voter.
    record MemberExists(MemberId member) implements MemberRelated {}

    /// The id belongs to a removed member. Ids are never used again, because the removed member may
    /// still exist, and its old promises must not count for another one.
    record ReusedId(MemberId member) implements MemberRelated {}

    /// The member should become a voter, but lacks entries, and has been silent for long or was not
    /// to be waited for. It stays a learner. Ask for the change again when it is up to date.
    record NotCaughtUp(MemberId member) implements MemberRelated {}

    /// The change waited for this member to catch up, and somebody removed it.
    record CancelledByRemoval(MemberId member) implements MemberRelated {}

    /// Only a voter of the new group can create it, and this member is none.
    record NotAnInitialVoter(MemberId member) implements MemberRelated {}

    /// Only voters can become leader.
    record NotAVoter(MemberId member) implements MemberRelated {}

    /// The member does not answer, or lacks too much of the log to become leader soon.
    record TooFarBehind(MemberId member) implements MemberRelated {}

    /// Leadership is being transferred to `to`.
    record Transferring(MemberId to) implements TransferRelated {}

    /// `to` did not become leader in time.
    record TransferTimedOut(MemberId to) implements TransferRelated {}

    /// This member's disk accepts no writes, and without it there is no quorum that could store its
    /// votes for the next leader.
    record NoQuorumToElect() implements TransferRelated {}

    /// This member stopped leading. If a membership change had begun, the next leader completes it
    /// or it is undone. If it still waited for new voters to catch up, it has ended: they stay
    /// learners, and no later leader promotes them by itself. Ask for it again.
    record LeadershipLost() implements ChangeRejection {}
}
