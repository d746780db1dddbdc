package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FIVE;
import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.elect;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.memberOf;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.ChangeRejection.NoMajorityLeft;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddLearners;
import io.balsa.raft.model.MembershipChange.Immediate;
import io.balsa.raft.model.MembershipChange.RemoveVoters;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Checks which changes are rejected if they may not wait. Member 3 never responds.
class ImmediateChangeTest {
    @Test
    void aNewLeaderAsksForARetryBeforeItBlamesASilentVoter() {
        var leader = leaderOf(SELF, TWO, THREE);
        var removal = new Immediate(new RemoveVoters(ids(TWO), false));

        pass(leader, TIMING.electionMinNanos() - 1);
        change(leader, removal);
        pass(leader, 1);
        change(leader, removal);

        assertThat(rejections(leader))
                .containsExactly(new ChangeRejection.NotReady(), new NoMajorityLeft(1, 2));
    }

    @Test
    void aPromotableLearnerCountsAsASilentVoter() {
        var leader = leaderOf(SELF, TWO, THREE);
        pass(leader, TIMING.electionMinNanos());

        change(leader, new Immediate(new AddLearners(at(FOUR), true)));

        assertThat(rejections(leader)).containsExactly(new NoMajorityLeft(2, 4));
    }

    @Test
    void soDoesAnyLearnerWhileItIsAdded() {
        var leader = leaderOf(SELF, TWO, THREE);
        pass(leader, TIMING.electionMinNanos());

        change(leader, new Immediate(new AddLearners(at(FOUR), false)));

        assertThat(rejections(leader)).containsExactly(new NoMajorityLeft(2, 4));
    }

    @Test
    void soDoesALearnerThatBecomesPromotable() {
        var leader = leaderOf(SELF, TWO, THREE);
        change(leader, new AddLearners(at(FOUR), false));
        respond(leader, TWO, 3);
        pass(leader, TIMING.electionMinNanos());

        change(leader, new Immediate(new AddLearners(at(FOUR), true)));

        assertThat(rejections(leader)).containsExactly(new NoMajorityLeft(2, 4));
    }

    @Test
    void twoVotersCannotAddTwoPromotableLearners() {
        var leader = leaderOf(SELF, TWO);
        pass(leader, TIMING.electionMinNanos());

        change(leader, new Immediate(new AddLearners(at(FOUR, FIVE), true)));

        assertThat(rejections(leader)).containsExactly(new NoMajorityLeft(2, 4));
    }

    @Test
    void aPromotableLearnerDoesNotPreventOtherChanges() {
        var leader = leaderOf(SELF, TWO, THREE);
        change(leader, new AddLearners(at(FOUR), true));
        respond(leader, TWO, 3);
        leader.forget();

        change(leader, new Immediate(new MembershipChange.SetAddress(TWO, "elsewhere:1")));

        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void theOnlyVoterWaitsForItsSecondBeforeItAddsAThird() {
        var leader = leaderOf(SELF);
        change(leader, new AddLearners(at(FOUR), true));

        change(leader, new Immediate(new AddLearners(at(FIVE), true)));

        assertThat(rejections(leader)).containsExactly(new ChangeRejection.NotCaughtUp(FOUR));
    }

    @Test
    void theOnlyVoterCanGrow() {
        var leader = leaderOf(SELF);

        change(leader, new Immediate(new AddLearners(at(FOUR), true)));

        assertThat(configured(leader)).hasSize(1);
    }

    private static LoneMember leaderOf(MemberId... voters) {
        var leader = memberOf(ProtocolOptions.DEFAULT, voters);
        elect(leader, 2);
        respond(leader, TWO, 2);
        return leader;
    }

    /// Member 2 stays responsive.
    private static void pass(LoneMember leader, long nanos) {
        leader.pass(nanos);
        respond(leader, TWO, 2);
    }

    private static List<ChangeRejection> rejections(LoneMember leader) {
        return leader.done(Effect.RejectChange.class).stream()
                .map(Effect.RejectChange::reason)
                .toList();
    }
}
