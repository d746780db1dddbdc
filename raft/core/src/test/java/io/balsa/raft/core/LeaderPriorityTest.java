package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.ExampleGroups.memberOf;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.Vote;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

/// Checks leader priorities, and what members do when an operator asks them to start an election.
class LeaderPriorityTest {
    private static final EntryId FIRST = new EntryId(1, 1);

    private static LoneMember withPriority(int priority) {
        return memberOf(ProtocolOptions.DEFAULT.withPriority(priority), SELF, TWO, THREE);
    }

    @Test
    void aMemberOfLessPriorityWaitsLonger() {
        assertThat(withPriority(50).raft().deadline() - withPriority(100).raft().deadline())
                .isEqualTo(TIMING.electionMaxNanos() / 2);
    }

    @Test
    void aMemberWithPriorityZeroStartsAnElectionOnlyForAVoterWithAShorterLog() {
        var member = withPriority(0);
        member.campaign();

        member.receive(TWO, new PreVote(2, true, false, FIRST));
        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());

        member.receive(THREE, new PreVote(2, true, true, EntryId.NONE));
        assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
    }

    @Test
    void aMemberWithPriorityZeroCampaignsOnRequest() {
        var member = withPriority(0);

        member.step(new Event.ElectionRequested(true));
        member.receive(TWO, new PreVote(2, true, false, FIRST));

        assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
    }

    @Test
    void aMemberWithPriorityZeroDoesNotCampaignWhenItBootstraps() {
        var member = new LoneMember(ProtocolOptions.DEFAULT.withPriority(0), PersistedState.NONE);

        member.step(new Event.Bootstrapped(ExampleGroups.voters(SELF, TWO, THREE)));

        assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));
    }

    @Test
    void theOnlyVoterLeadsEvenWithPriorityZero() {
        var options = ProtocolOptions.DEFAULT.withPriority(0);
        var fresh = new LoneMember(options, PersistedState.NONE);
        var restarted = memberOf(options, SELF);

        fresh.step(new Event.Bootstrapped(ExampleGroups.voters(SELF)));
        restarted.campaign();

        assertThat(fresh.raft().role()).isEqualTo(new Role.Leader());
        assertThat(restarted.raft().role()).isEqualTo(new Role.Leader());
    }

    @Test
    void oneOfTwoVotersDoesNotLeadWithPriorityZero() {
        var member = memberOf(ProtocolOptions.DEFAULT.withPriority(0), SELF, TWO);

        member.campaign();
        member.receive(TWO, new PreVote(2, true, false, FIRST));

        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());
    }

    @Test
    void aMemberWithElectionsDisabledCampaignsOnlyOnRequest() {
        var member = withPriority(100);
        member.step(new Event.SwitchesSet(new Switches(false, true)));

        member.campaign();
        assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));

        member.step(new Event.ElectionRequested(false));
        assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
    }

    @Test
    void aCandidateGivesUpOnceElectionsAreDisabled() {
        var member = withPriority(100);
        member.campaign();

        member.step(new Event.SwitchesSet(new Switches(false, true)));
        member.campaign();

        assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));
    }

    @Test
    void aPreCandidateWithAShorterLogBacksOffOnce() {
        var member = withPriority(100);
        member.campaign();
        var deadline = member.raft().deadline();

        var term = member.raft().term();
        member.receive(TWO, new PreVote(term, false, false, member.raft().lastEntry()));
        member.receive(TWO, new PreVote(term, true, false, new EntryId(term, 9)));
        assertThat(member.raft().deadline()).isEqualTo(deadline);

        member.campaign();
        var next = member.raft().deadline();
        member.receive(TWO, new PreVote(term, false, false, new EntryId(term, 9)));
        member.receive(THREE, new PreVote(term, false, false, new EntryId(term, 9)));
        assertThat(member.raft().deadline()).isEqualTo(next + TIMING.electionMaxNanos());
    }

    @Test
    void aCandidateWithAShorterLogBacksOffOnce() {
        var member = withPriority(100);
        member.step(new Event.ElectionRequested(false));
        var deadline = member.raft().deadline();

        var term = member.raft().term();
        member.receive(TWO, new Vote(term, false, false, new EntryId(term, 9)));
        member.receive(THREE, new Vote(term, false, false, new EntryId(term, 9)));

        assertThat(member.raft().deadline()).isEqualTo(deadline + TIMING.electionMaxNanos());
    }

    @Test
    void preVotesForAnEarlierTermDoNotCount() {
        var member = withPriority(100);
        member.campaign();

        var term = member.raft().term();
        member.receive(TWO, new PreVote(term, true, false, EntryId.NONE));
        member.receive(THREE, new PreVote(term, true, false, EntryId.NONE));

        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());
    }

    @Test
    void aLeaderIgnoresARequestToCampaign() {
        var leader = leader();

        leader.step(new Event.ElectionRequested(true));
        leader.step(new Event.ElectionRequested(false));

        assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
        assertThat(leader.raft().term()).isEqualTo(2);
    }

    @Test
    void preVotesAfterTheElectionChangeNothing() {
        var leader = leader();

        leader.receive(THREE, new PreVote(2, true, false, FIRST));
        leader.receive(THREE, new PreVote(3, true, false, FIRST));
        leader.receive(THREE, new Vote(2, true, false, FIRST));

        assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
        assertThat(leader.raft().term()).isEqualTo(2);
    }

    @Test
    void aLeaderWithHeartbeatsDisabledSendsThemOnlyOnRequest() {
        var leader = leader();
        leader.step(new Event.SwitchesSet(new Switches(true, false)));
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        leader.receive(THREE, new Appended(2, 3, leader.now()));
        leader.forget();

        leader.pass(TIMING.heartbeatNanos() * 3);
        assertThat(leader.sentTo(TWO)).isEmpty();

        leader.step(new Event.HeartbeatRequested());
        assertThat(leader.sentTo(TWO)).hasOnlyElementsOfType(Heartbeat.class);
        assertThat(leader.raft().deadline()).isGreaterThan(leader.now());
    }

    @Test
    void theLeastPriorityIsEnoughToCampaign() {
        var member = withPriority(1);

        member.campaign();

        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());
    }
}
