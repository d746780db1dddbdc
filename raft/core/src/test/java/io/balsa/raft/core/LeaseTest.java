package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Conflict;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

/// Checks how long a leader serves reads from its lease (Raft thesis §6.4.1). All clocks run at the
/// same rate here.
class LeaseTest {
    private static final long LEASE = TIMING.electionMinNanos();
    private static final int STEPS = 20;

    private static boolean servesFromLease(LoneMember leader) {
        leader.forget();
        leader.step(new Event.ReadRequested(1, true));
        return !leader.done(Effect.ReadAt.class).isEmpty();
    }

    /// Stamps advance by one with each step, even while the clock does not.
    private static void runAhead(LoneMember leader, long steps) {
        for (var step = 0; step < steps; step++) {
            leader.step(new Event.HeartbeatRequested());
        }
    }

    @Test
    void lastsForTheElectionTimeoutFromWhatAQuorumAcknowledged() {
        var leader = ExampleGroups.leaderByLease(SELF, TWO, THREE);
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();
        assertThat(round).isEqualTo(leader.now());
        leader.pass(10);
        leader.receive(TWO, new HeartbeatResponse(2, 2, round));

        leader.pass(LEASE - 10 - STEPS);
        assertThat(servesFromLease(leader)).isTrue();
        leader.pass(STEPS);
        assertThat(servesFromLease(leader)).isFalse();
    }

    @Test
    void countsFromTheClockAndNotFromAStampThatIsAheadOfIt() {
        var leader = ExampleGroups.leaderByLease(SELF, TWO, THREE);
        leader.pass(TIMING.heartbeatNanos());
        var sent = leader.now();
        runAhead(leader, STEPS);
        var round = leader.sent(TWO, Heartbeat.class).stamp();
        assertThat(round).isGreaterThan(sent);
        leader.receive(TWO, new HeartbeatResponse(2, 2, round));

        leader.pass(LEASE - 2 * STEPS);
        assertThat(servesFromLease(leader)).isTrue();
        leader.pass(2 * STEPS);
        assertThat(servesFromLease(leader)).isFalse();
    }

    @Test
    void neverExpiresWithASingleVoter() {
        var leader = ExampleGroups.leaderByLease(SELF);
        runAhead(leader, STEPS);
        leader.pass(100 * LEASE);

        assertThat(servesFromLease(leader)).isTrue();
    }

    /// It is not known which leader an isolated member has promised to follow.
    @Test
    void doesNotHoldWithoutAResponseThatCounts() {
        var leader = ExampleGroups.leaderByLease(SELF, TWO, THREE);
        assertThat(servesFromLease(leader)).isTrue();
        runAhead(leader, 2 * LEASE);

        leader.receive(TWO, new HeartbeatResponse(2, 0, leader.now()));
        var probe = leader.sent(TWO, Message.AppendEntries.class).stamp();
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probe));

        assertThat(leader.sentTo(TWO)).contains(new Message.Isolate(2));
        assertThat(servesFromLease(leader)).isFalse();
    }

    /// Before that, it may not know all committed entries.
    @Test
    void doesNotHoldBeforeAnEntryOfItsTermIsCommitted() {
        var leader = ExampleGroups.elected(0, SELF, TWO, THREE);
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();

        leader.receive(TWO, new HeartbeatResponse(2, 1, round));
        assertThat(servesFromLease(leader)).isFalse();

        leader.receive(TWO, new Appended(2, 2, round));
        assertThat(servesFromLease(leader)).isTrue();
    }

    @Test
    void neverHoldsWhereItIsTurnedOff() {
        var leader = ExampleGroups.elected(-0.5, SELF, TWO, THREE);

        leader.receive(TWO, new Appended(2, 2, leader.now()));

        assertThat(servesFromLease(leader)).isFalse();
    }
}
