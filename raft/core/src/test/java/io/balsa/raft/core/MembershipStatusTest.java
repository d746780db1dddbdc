package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipStatus;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The status of member 1 by the effective and the committed membership, until the effective one is
/// also committed.
class MembershipStatusTest {
    private static final Membership VOTING = voters(SELF, TWO);
    private static final Membership LEARNING =
            new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO));
    private static final Membership GONE =
            new Membership(List.of(ids(TWO)), ids(), at(TWO), new TreeSet<>(), ids(SELF));
    private static final Membership NEVER_THERE = voters(TWO);

    private static MembershipStatus membershipStatus(Membership effective, Membership committed) {
        return MembershipStatus.of(SELF, effective, committed, false);
    }

    private static SortedSet<MemberId> ids(MemberId... members) {
        return ExampleGroups.ids(members);
    }

    @Test
    void aVoterOfEitherIsOne() {
        assertThat(membershipStatus(VOTING, NEVER_THERE)).isEqualTo(MembershipStatus.VOTER);
        assertThat(membershipStatus(GONE, VOTING)).isEqualTo(MembershipStatus.VOTER);
        assertThat(membershipStatus(LEARNING, VOTING)).isEqualTo(MembershipStatus.VOTER);
    }

    @Test
    void aLearnerOfEitherIsOne() {
        assertThat(membershipStatus(LEARNING, NEVER_THERE)).isEqualTo(MembershipStatus.LEARNER);
        assertThat(membershipStatus(GONE, LEARNING)).isEqualTo(MembershipStatus.LEARNER);
    }

    @Test
    void aRemovedMemberHasNoOtherStatus() {
        assertThat(membershipStatus(GONE, GONE)).isEqualTo(MembershipStatus.REMOVED);
        assertThat(MembershipStatus.of(SELF, VOTING, VOTING, true))
                .isEqualTo(MembershipStatus.REMOVED);
    }

    @Test
    void aMemberOfNeitherIsNotAMember() {
        assertThat(membershipStatus(NEVER_THERE, Membership.NONE))
                .isEqualTo(MembershipStatus.NOT_A_MEMBER);
        assertThat(membershipStatus(Membership.NONE, Membership.NONE))
                .isEqualTo(MembershipStatus.NOT_A_MEMBER);
    }
}
