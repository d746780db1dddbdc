package io.balsa.server.kernel.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.request.RequestFailure.Outcome;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Map;
import java.util.TreeMap;

class NotAMemberTest {
    private static final MemberId ONE = MemberId.of(1);
    private static final LogState LOG =
            new LogState(EntryId.NONE, EntryId.NONE, 0, 0, 0, EntryId.NONE);

    private final RequestFailure noLeader =
            new RequestFailure(Reason.NO_LEADER, "none", Outcome.NOT_APPLIED);
    private final RequestFailure timedOut =
            new RequestFailure(Reason.TIMED_OUT, "late", Outcome.UNKNOWN);

    @Test
    void aNonMemberExplainsHowToJoinACluster() {
        assertThat(NotAMember.explain(noLeader, MembershipStatus.NOT_A_MEMBER))
                .hasMessageContaining("is not part of a cluster yet: bootstrap one");
    }

    @Test
    void aRemovedMemberRedirectsClientsAndKeepsTheOutcome() {
        var explained = NotAMember.explain(timedOut, MembershipStatus.REMOVED);

        assertThat(explained).hasMessageContaining("was removed from its cluster: use another");
        assertThat(explained.reason()).isEqualTo(Reason.TIMED_OUT);
        assertThat(explained.mayHaveBeenApplied()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"VOTER", "LEARNER"})
    void membersKeepTheOriginalMessage(MembershipStatus membershipStatus) {
        assertThat(NotAMember.explain(timedOut, membershipStatus)).isSameAs(timedOut);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NO_LEADER", "TIMED_OUT"},
            mode = EnumSource.Mode.EXCLUDE)
    void otherFailuresHaveOtherReasons(Reason category) {
        var failure = new RequestFailure(category, "so", Outcome.NOT_APPLIED);

        assertThat(NotAMember.explain(failure, MembershipStatus.NOT_A_MEMBER)).isSameAs(failure);
    }

    @Test
    void aNonMemberThatKnowsALeaderOrMembershipIsJoining() {
        var cluster = Membership.ofVoters(new TreeMap<>(Map.of(ONE, "a:1")));

        assertThat(rejectionReason(MembershipStatus.NOT_A_MEMBER, null, Membership.NONE))
                .contains("is not part of a cluster yet");
        assertThat(rejectionReason(MembershipStatus.NOT_A_MEMBER, ONE, Membership.NONE)).isNull();
        assertThat(rejectionReason(MembershipStatus.NOT_A_MEMBER, null, cluster)).isNull();
        assertThat(rejectionReason(MembershipStatus.LEARNER, null, cluster)).isNull();
        assertThat(rejectionReason(MembershipStatus.VOTER, null, cluster)).isNull();
    }

    @Test
    void aRemovedMemberServesOnlyWhileItLeads() {
        assertThat(rejectionReason(MembershipStatus.REMOVED, ONE, Membership.NONE))
                .contains("was removed");
        assertThat(
                        NotAMember.rejectionReason(
                                state(
                                        MembershipStatus.REMOVED,
                                        new Role.Leader(),
                                        ONE,
                                        Membership.NONE)))
                .isNull();
    }

    private static @Nullable String rejectionReason(
            MembershipStatus membershipStatus, @Nullable MemberId leader, Membership known) {
        return NotAMember.rejectionReason(
                state(membershipStatus, new Role.Follower(leader), leader, known));
    }

    private static RaftState state(
            MembershipStatus membershipStatus,
            Role role,
            @Nullable MemberId leader,
            Membership known) {
        var entry = new MembershipEntry(EntryId.NONE, known);
        return new RaftState(
                GroupId.FIRST,
                MemberId.of(2),
                membershipStatus,
                LogTrust.PROVEN,
                DiskState.WRITABLE,
                RaftState.ApplyState.APPLYING,
                role,
                1,
                leader,
                LOG,
                entry,
                entry,
                new TreeMap<>(),
                Long.MAX_VALUE);
    }
}
