package io.balsa.raft.model;

/// A member's status in its group, as far as it knows.
public enum MembershipStatus {
    /// It votes and may lead, according to the latest or the committed membership.
    VOTER,
    /// It receives the log and does not vote.
    LEARNER,
    /// It was removed. Its id is retired and never used again.
    REMOVED,
    /// It is in no membership that it knows.
    NOT_A_MEMBER;

    /// The status of `member` in the latest and the committed membership.
    ///
    /// @param wasNotified whether another member has reported its removal
    public static MembershipStatus of(
            MemberId member, Membership effective, Membership committed, boolean wasNotified) {
        if (wasNotified) {
            return REMOVED;
        }
        if (effective.isVoter(member) || committed.isVoter(member)) {
            return VOTER;
        }
        if (effective.learners().contains(member) || committed.learners().contains(member)) {
            return LEARNER;
        }
        return effective.retired().contains(member) ? REMOVED : NOT_A_MEMBER;
    }
}
