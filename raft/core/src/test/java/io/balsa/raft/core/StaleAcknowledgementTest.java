package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.Proven;

import org.junit.jupiter.api.Test;

/// What a member acknowledged before it lost its disk says nothing about what it has now. Member 2
/// is unproven under the id 77.
class StaleAcknowledgementTest {
    /// The message that would reveal the loss may itself be lost.
    @Test
    void isNotProvenByWhatItHadAcknowledgedBeforeItForgot() {
        var leader = leader();
        leader.receive(TWO, new HeartbeatResponse(2, 0, leader.now(), 77));
        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(THREE, Heartbeat.class);

        leader.receive(THREE, new HeartbeatResponse(2, 2, round.stamp()));
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);
    }

    /// No other member may have these entries, and as soon as the member is proven, it counts
    /// towards a quorum for them.
    @Test
    void isNotProvenBeforeItHoldsAllThatItHadAcknowledgedToThisLeader() {
        var leader = leader();
        leader.holdDisk();
        leader.propose(1);
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now(), 77));
        leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now() + 50));
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);

        leader.receive(TWO, new Appended(2, 3, leader.now(), 77));
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));
    }

    /// However late it arrives: the member has received all committed entries since, but not these.
    @Test
    void ignoresAnEarlierResponseOfAMemberThatWasProvenSince() {
        var leader = leader();
        leader.propose(1);
        var entries = leader.sent(TWO, AppendEntries.class);
        leader.receive(TWO, new HeartbeatResponse(2, 2, entries.stamp(), 77));
        leader.pass(TIMING.heartbeatNanos());
        leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now()));
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now() + 50));

        leader.receive(TWO, new Appended(2, 3, entries.stamp()));
        assertThat(leader.raft().commitIndex()).isEqualTo(2);

        leader.receive(TWO, new Appended(2, 3, leader.now() + 50));
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    /// It was sent before the member lost its disk, so it acknowledges lost entries.
    @Test
    void ignoresAnEarlierResponseOfAMemberThatIsUnprovenNow() {
        var leader = leader();
        leader.propose(1);
        var entries = leader.sent(TWO, AppendEntries.class);
        leader.receive(TWO, new HeartbeatResponse(2, 2, entries.stamp(), 77));

        leader.receive(TWO, new Appended(2, 3, entries.stamp()));

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }
}
