package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;

/// Checks that a member that was paused notices the whole pause at once, and treats it as time and
/// not as a number of steps.
class ProcessPauseTest {
    /// Many times longer than any timeout in this test, whatever the random part.
    private static final long LATE = 1_000_000_000_000L;

    private static LoneMember follower() {
        var follower = new LoneMember(new Ballot(2, null), 1);
        follower.receive(TWO, new Heartbeat(2, 0, 5));
        follower.forget();
        return follower;
    }

    /// A leader that has just received a response from member 2.
    private static LoneMember leader() {
        var leader = ExampleGroups.leaderByLease(SELF, TWO, THREE);
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();
        leader.receive(TWO, new HeartbeatResponse(2, 2, round));
        leader.forget();
        return leader;
    }

    @Test
    void letsAFollowerCampaignOnceHoweverManyTimeoutsHavePassed() {
        var follower = follower();

        follower.pass(LATE);
        follower.pass(0);

        assertThat(follower.sentTo(TWO)).hasOnlyElementsOfType(RequestPreVote.class).hasSize(1);
        assertThat(follower.sentTo(THREE)).hasOnlyElementsOfType(RequestPreVote.class).hasSize(1);
        assertThat(follower.raft().deadline())
                .isGreaterThanOrEqualTo(follower.now() + TIMING.electionMinNanos());
    }

    /// The pause was longer than its stickiness, which expires without a separate timer event.
    @Test
    void expiresStickinessBeforeAFollowerRespondsToACandidate() {
        var follower = follower();
        var campaignPolicy = new Message.RequestVote(3, new EntryId(1, 1), false);
        follower.receive(THREE, campaignPolicy);
        assertThat(follower.sentTo(THREE)).noneMatch(ProcessPauseTest::isGranted);

        follower.step(LATE, new Event.Received(THREE, campaignPolicy));

        assertThat(follower.sentTo(THREE)).anyMatch(ProcessPauseTest::isGranted);
    }

    private static boolean isGranted(Message message) {
        return message instanceof Message.Vote vote && vote.granted();
    }

    @Test
    void letsALeaderSendOneHeartbeatHoweverManyWereDue() {
        var leader = leader();

        leader.pass(5 * TIMING.heartbeatNanos());
        leader.pass(0);

        assertThat(leader.sentTo(TWO)).hasOnlyElementsOfType(Heartbeat.class).hasSize(1);
        assertThat(leader.raft().deadline()).isEqualTo(leader.now() + TIMING.heartbeatNanos());
    }

    @Test
    void deposesALeaderThatGotNoResponseMeanwhile() {
        var leader = leader();

        leader.pass(LATE);

        assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
        assertThat(leader.sentTo(TWO)).isEmpty();
    }

    /// Whatever the first event after the pause is, the lease has already expired.
    @Test
    void expiresTheLeaseBeforeALeaderServesARead() {
        var leader = leader();
        var read = new Event.ReadRequested(1, true);
        leader.step(read);
        assertThat(leader.done(Effect.ReadAt.class)).hasSize(1);
        leader.forget();

        leader.step(LATE, read);
        leader.pass(0);

        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();
        assertThat(leader.done(Effect.RejectRead.class)).hasSize(1);
        assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
    }

    /// The follower did respond, so the leader continues. But the follower's stickiness, and with
    /// it the lease, has expired.
    @Test
    void keepsTheLeaderButNotItsLeaseOnADelayedResponse() {
        var leader = leader();
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();

        leader.step(LATE, new Event.ReadRequested(1, true));
        leader.receive(TWO, new HeartbeatResponse(2, 2, round));
        leader.pass(0);
        leader.step(new Event.ReadRequested(2, true));

        assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();
    }

    /// A duplicate message is not a sign of life, however often it arrives.
    @Test
    void doesNotKeepTheLeaderOnADuplicateResponse() {
        var leader = leader();
        leader.pass(TIMING.heartbeatNanos());
        var response = new HeartbeatResponse(2, 2, leader.sent(TWO, Heartbeat.class).stamp());
        leader.receive(TWO, response);

        leader.step(LATE, new Event.Received(TWO, response));
        leader.pass(0);

        assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
    }

    /// Many entries are in flight, and each response takes longer than the previous one: eventually
    /// many election timeouts.
    @Test
    void keepsALeaderWhoseFollowersRespondSteadilyButLate() {
        var leader = leader();
        var rounds = new ArrayDeque<Long>();
        for (var round = 0; round < 100; round++) {
            leader.pass(TIMING.heartbeatNanos());
            rounds.add(leader.sent(TWO, Heartbeat.class).stamp());
            if (round % 2 == 0) {
                leader.receive(TWO, new HeartbeatResponse(2, 2, rounds.removeFirst()));
            }
        }

        assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
    }
}
