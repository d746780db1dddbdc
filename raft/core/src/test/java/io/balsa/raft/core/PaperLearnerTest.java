package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FIVE;
import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.ExampleGroups.memberWith;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.TimeoutNow;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddLearners;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.List;

/// One test per sentence of §6 of the Raft paper (extended version) and of §4.2.1 of the thesis
/// that Balsa follows: members that receive the log and do not vote.
class PaperLearnerTest {
    @Test
    void section6_newServersReceiveTheLogAndDoNotCountForMajorities() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR, FIVE), false));

        leader.receive(FOUR, new Appended(2, 3, 0));
        leader.receive(FIVE, new Appended(2, 3, 0));

        assertThat(leader.sentTo(FOUR)).anyMatch(AppendEntries.class::isInstance);
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void thesis421_learnersDoNotCountForElections() {
        var membership =
                new Membership(
                        List.of(ids(SELF, TWO, THREE)),
                        ids(FOUR, FIVE),
                        at(SELF, TWO, THREE, FOUR, FIVE));
        var member = memberWith(membership);
        member.campaign();
        assertThat(member.sentTo(FOUR)).isEmpty();

        member.receive(FOUR, new PreVote(3, true, false, EntryId.NONE));
        member.receive(FIVE, new PreVote(3, true, false, EntryId.NONE));

        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());
    }

    @Test
    void thesis421_learnersNeverCampaign() {
        var learner = memberWith(new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO)));

        learner.step(new Event.ElectionRequested(true));
        learner.step(new Event.ElectionRequested(false));
        learner.receive(TWO, new TimeoutNow(2));

        assertThat(learner.sentTo(TWO)).isEmpty();
        assertThat(learner.raft().membershipStatus()).isEqualTo(MembershipStatus.LEARNER);
        assertThat(learner.raft().term()).isEqualTo(2);
    }

    /// It may have been removed, and would not find out otherwise.
    @Test
    void leaderlessLearnersSendPreVotesButNeverStartAnElection() {
        var learner = memberWith(new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO)));

        learner.campaign();
        assertThat(learner.sentTo(TWO)).containsExactly(new RequestPreVote(3, new EntryId(2, 2)));
        learner.receive(TWO, new PreVote(3, true, false, EntryId.NONE));
        learner.receive(TWO, new PreVote(5, false, false, new EntryId(4, 9)));

        assertThat(learner.sentTo(TWO)).isEmpty();
        assertThat(learner.raft().role()).isEqualTo(new Role.Follower(null));
        assertThat(learner.raft().term()).isEqualTo(2);
    }

    @Test
    void learnersSendPreVotesOncePerElectionTimeout() {
        var learner = memberWith(new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO)));

        learner.campaign();
        assertThat(learner.sentTo(TWO)).hasSize(1);

        assertThat(learner.raft().deadline())
                .isGreaterThan(learner.now() + TIMING.electionMinNanos());
        learner.pass(TIMING.electionMinNanos());
        assertThat(learner.sentTo(TWO)).isEmpty();
        learner.campaign();
        assertThat(learner.sentTo(TWO)).hasSize(1);
    }

    @Test
    void learnersWithALiveLeaderSendNoPreVotes() {
        var learner = memberWith(new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO)));

        for (var passed = 0L; passed <= 4 * TIMING.electionMaxNanos(); passed += 500) {
            learner.pass(500);
            learner.receive(TWO, new Message.Heartbeat(2, 0, passed));
        }

        assertThat(learner.sentTo(TWO)).noneMatch(RequestPreVote.class::isInstance);
    }

    @Test
    void removedLearnersAreNotifiedAndSendNoMorePreVotes() {
        var learner = memberWith(new Membership(List.of(ids(TWO)), ids(SELF), at(SELF, TWO)));
        learner.campaign();
        learner.forget();

        learner.receive(TWO, new Message.Removed(2, 9));
        learner.campaign();

        assertThat(learner.sentTo(TWO)).isEmpty();
        assertThat(learner.raft().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
    }

    /// It may have received the log only up to where it was added, and be gone again by now.
    @Test
    void aNonMemberSendsPreVotesButNeverCampaigns() {
        var nonMember = memberWith(voters(TWO, THREE));

        nonMember.step(new Event.ElectionRequested(true));
        assertThat(nonMember.sentTo(TWO)).isEmpty();
        nonMember.campaign();
        assertThat(nonMember.sentTo(TWO)).hasSize(1);
        nonMember.receive(TWO, new PreVote(3, true, false, EntryId.NONE));
        nonMember.receive(THREE, new PreVote(3, true, false, EntryId.NONE));

        assertThat(nonMember.sentTo(TWO)).isEmpty();
        assertThat(nonMember.raft().membershipStatus()).isEqualTo(MembershipStatus.NOT_A_MEMBER);
    }

    @Test
    void thesis421_newVotersAreLearnersUntilTheyHaveCaughtUp() {
        var leader = leader();
        change(leader, new MembershipChange.ReplaceVoters(at(TWO, FOUR), false));
        assertThat(leader.raft().membership().learners()).isEqualTo(ids(FOUR));
        assertThat(leader.raft().membership().isJoint()).isFalse();

        leader.receive(TWO, new Appended(2, 3, leader.now()));
        assertThat(configured(leader)).hasSize(1);
        assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();

        respond(leader, FOUR, 3);
        assertThat(leader.raft().membership().voterSets())
                .containsExactly(ids(SELF, TWO, THREE), ids(TWO, FOUR));
    }
}
