package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/// Checks that an operator can disable a member's automatic actions, and trigger them manually.
class SwitchesAndTriggersTest {
    private static final long ELECTION_NANOS = ManualClockGroup.TIMING.electionMaxNanos();

    @TempDir private Path directory;

    @Test
    void staysWithoutALeaderWhileNoMemberMayCampaign() {
        try (var group = new ManualClockGroup(3, 4)) {
            var term = group.node(1).state().term();
            mayCampaign(group, false);
            group.cut(1);
            group.pass(10 * ELECTION_NANOS);
            assertThat(group.leaderOtherThan(1)).isZero();
            assertThat(group.node(2).state().term()).isEqualTo(term);
            assertThat(group.node(3).state().term()).isEqualTo(term);

            mayCampaign(group, true);
            group.pass(10 * ELECTION_NANOS);
            assertThat(group.leaderOtherThan(1)).isNotZero();
        }
    }

    @Test
    void campaignsWhenTriggeredAlthoughElectionsAreOff() {
        try (var group = new ManualClockGroup(3, 4)) {
            mayCampaign(group, false);
            group.cut(1);
            group.pass(10 * ELECTION_NANOS);

            group.node(2).trigger().elect(true);
            group.run();

            assertThat(group.leaderOtherThan(1)).isEqualTo(2);
        }
    }

    private static void mayCampaign(ManualClockGroup group, boolean isAllowed) {
        group.node(2).switches().elect(isAllowed);
        group.node(3).switches().elect(isAllowed);
        group.run();
    }

    @Test
    void followersDeposeALeaderWhoseHeartbeatsAreOff() {
        try (var group = new ManualClockGroup(3, 4)) {
            group.pass(10 * ELECTION_NANOS);
            assertThat(group.leaderOtherThan(1)).isZero();

            group.node(1).switches().heartbeat(false);
            group.pass(10 * ELECTION_NANOS);

            assertThat(group.leaderOtherThan(1)).isNotZero();
        }
    }

    @Test
    void followersKeepALeaderWhoseHeartbeatsAreTriggered() {
        try (var group = new ManualClockGroup(3, 4)) {
            var term = group.node(1).state().term();
            group.node(1).switches().heartbeat(false);

            for (var i = 0; i < 20; i++) {
                group.node(1).trigger().heartbeat();
                group.pass(ManualClockGroup.TIMING.electionMinNanos() / 2);
            }
            assertThat(group.node(2).state().term()).isEqualTo(term);

            group.node(1).switches().heartbeat(true);
            group.pass(10 * ELECTION_NANOS);
            assertThat(group.node(2).state().term()).isEqualTo(term);
        }
    }

    @Test
    void purgesWhatASnapshotCoversRegardlessOfRetention() throws Exception {
        try (var group = new DurableGroup(directory, 1).startAll()) {
            var node = group.node(1);
            node.await().leader(LocalGroup.LONG).join();
            group.propose(1, 20);
            var taken = node.trigger().snapshot().join().index();
            var kept = node.await().snapshot(taken, LocalGroup.LONG).join().log().purged();
            assertThat(kept.index()).isLessThan(taken - 1);

            node.trigger().purge(taken - 1);
            var purged = node.await().purged(taken - 1, LocalGroup.LONG).join().log().purged();
            assertThat(purged.index()).isEqualTo(taken - 1);

            group.propose(1, 5);
            node.trigger().purge(taken + 5);
            purged = node.await().purged(taken, LocalGroup.LONG).join().log().purged();
            assertThat(purged.index()).isEqualTo(taken);
        }
    }
}
