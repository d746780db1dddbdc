package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

/// Checks the time at which a member last knew that its group has a leader.
class LastLeaderContactTest {
    @Test
    void isNeverBeforeTheFirst() {
        assertThat(new LoneMember(new Ballot(2, null), 1).raft().heardAt())
                .isEqualTo(Long.MIN_VALUE);
    }

    @Test
    void isWhenAFollowerHeardIt() {
        var member = new LoneMember(new Ballot(2, null), 1);

        member.receive(TWO, new Heartbeat(2, 0, 5));
        var heard = member.now();
        member.pass(10);

        assertThat(member.raft().heardAt()).isEqualTo(heard);
        member.receive(TWO, new Heartbeat(2, 0, 6));
        assertThat(member.raft().heardAt()).isEqualTo(member.now());
    }

    @Test
    void isWhenALeaderSentWhatAQuorumHasAcknowledged() {
        var leader = LoneMember.leading(2, 1);
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();
        leader.pass(10);

        leader.receive(TWO, new HeartbeatResponse(2, 2, round));
        assertThat(leader.raft().heardAt()).isEqualTo(round);
        leader.receive(THREE, new HeartbeatResponse(2, 2, round - 20));
        assertThat(leader.raft().heardAt()).isEqualTo(round);

        leader.receive(TWO, new Heartbeat(1, 0, 5)); // Of an earlier term.
        leader.receive(TWO, new HeartbeatResponse(3, 0, Message.NO_STAMP));
        assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
        assertThat(leader.raft().heardAt()).isEqualTo(round);
    }

    @Test
    void isStillKnownWhenALeaderHasSteppedDown() {
        var leader = LoneMember.leading(2, 1);
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(TWO, Heartbeat.class).stamp();
        leader.receive(TWO, new HeartbeatResponse(2, 2, round));

        leader.receive(TWO, new HeartbeatResponse(3, 0, Message.NO_STAMP));

        assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
        assertThat(leader.raft().heardAt()).isEqualTo(round);
    }

    /// Stamps run ahead of the clock when many are taken at the same instant.
    @Test
    void isNeverAheadOfTheClock() {
        var leader = LoneMember.leading(2, 1);

        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now() + 50));

        assertThat(leader.raft().heardAt()).isEqualTo(leader.now());
    }
}
