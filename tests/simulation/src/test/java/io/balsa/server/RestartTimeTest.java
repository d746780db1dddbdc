package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.metrics.RaftCounter;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// A member restarts quickly, and keeps clients away until it can serve them.
@Tag("extended")
class RestartTimeTest {
    private static final Duration LONG = Duration.ofSeconds(45);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void aSmallIndexIsSavedAtATenthOfTheThreshold() {
        var server = members.alone(Map.of("snapshot.entries_max", "500"));

        put(server, "a", 40);
        members.advance(LONG);
        assertThat(server.state().log().snapshot().index()).isZero();

        put(server, "a", 20);
        members.advance(LONG);
        assertThat(server.state().log().snapshot()).isEqualTo(server.state().lastEntry());
    }

    @Test
    void everyKeyOfATransactionCounts() {
        var server = members.alone(Map.of("snapshot.entries_max", "500"));

        new StoreClient(members, server).putAtOnce(60);
        members.advance(LONG);
        var saved = server.state().log().snapshot();
        put(server, "a", 1);
        members.advance(LONG);

        assertThat(saved.index()).isPositive();
        assertThat(server.state().log().snapshot()).isEqualTo(saved);
    }

    @Test
    void aLargeIndexIsNotSavedEarly() {
        var server = members.alone(Map.of("snapshot.entries_max", "500"));

        put(server, "a".repeat(800_000), 1);
        put(server, "b", 60);
        members.advance(LONG);

        assertThat(server.state().log().snapshot().index()).isZero();
    }

    @Test
    void aRestartedMemberAcceptsConnectionsOnceItHasCaughtUp() {
        var three = members.three();
        var follower = members.followers(three).getFirst();
        var leader = members.leader(three);
        members.await(members.cluster()::isHealthy);
        members.advance(Duration.ofSeconds(1));
        follower.crash();
        put(leader, "a", 5);
        members.cluster().peers().cut(follower.id(), leader.id()); // It only hears the leader.

        var ready = start(follower);
        members.advance(Duration.ofSeconds(2));
        assertThat(ready).isNotDone();

        members.heal();
        members.await(ready);
        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().commitIndex());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itWaitsForAsLongAsItCatchesUp(boolean needsSnapshot) {
        var three = members.three();
        var follower = members.followers(three).getFirst();
        var leader = members.leader(three);
        members.await(members.cluster()::isHealthy);
        members.advance(Duration.ofSeconds(1));
        follower.crash();
        put(leader, "a".repeat(100_000), 100);
        if (needsSnapshot) {
            var trigger = leader.running().kernel().node().trigger();
            trigger.purge(members.await(trigger.snapshot()).index());
        }
        members.cluster().peers().slowDown(leader.id(), follower.id(), Duration.ZERO, 700_000);

        var ready = start(follower);
        for (var i = 0; i < 1_000 && !ready.isDone(); i++) {
            put(leader, "b".repeat(30_000), 1);
            members.advance(Duration.ofMillis(100));
        }

        assertThat(ready).isCompleted();
        assertThat(leader.state().commitIndex() - follower.state().appliedIndex()).isLessThan(3);
    }

    @Test
    void itFetchesNoFilesThatItHasAlthoughItIsSlowToOpenThem() {
        var three = members.three(Map.of("internal.file_bytes", "20000"));
        var follower = members.followers(three).getFirst();
        var leader = members.leader(three);
        members.await(members.cluster()::isHealthy);
        new StoreClient(members, leader).put("a", "a".repeat(1_000_000));
        members.advance(Duration.ofSeconds(1));
        members.await(follower.running().kernel().node().trigger().snapshot());
        follower.crash();
        var trigger = leader.running().kernel().node().trigger();
        put(leader, "b", 1);
        trigger.purge(members.await(trigger.snapshot()).index());

        var ready = start(follower);
        follower.running().process().control().stall("apply", Duration.ofSeconds(3).toNanos());
        members.await(ready);

        var counters = follower.running().kernel().node().counters();
        assertThat(counters.of(RaftCounter.SNAPSHOTS_RECEIVED_BYTES)).isBetween(1L, 500_000L);
        assertThat(counters.of(RaftCounter.SNAPSHOTS_RESTORED_BYTES)).isPositive();
    }

    /// The first handshakes of a new process on a busy machine take seconds.
    @Test
    void itWaitsForALeaderThatIsSlowToReachIt() {
        var three = members.three();
        var follower = members.followers(three).getFirst();
        var leader = members.leader(three);
        members.await(members.cluster()::isHealthy);
        members.advance(Duration.ofSeconds(1));
        follower.crash();
        put(leader, "a", 5);
        members.cluster().peers().cut(leader.id(), follower.id());

        var ready = start(follower);
        members.advance(Duration.ofSeconds(4));
        assertThat(ready).isNotDone();

        members.heal();
        members.await(ready);
        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().commitIndex());
    }

    @Test
    void withoutALeaderItStopsWaitingOnceItHasReplayedItsLog() {
        var three = members.three();
        put(members.leader(three), "a", 1);
        members.advance(Duration.ofSeconds(1));
        three.forEach(SimulatedServer::crash);

        var ready = start(three.getFirst());
        assertThat(ready).isNotDone();
        members.advance(Duration.ofMillis(10_100)); // The second read sees no progress.

        assertThat(ready).isCompleted();
    }

    private static CompletableFuture<?> start(SimulatedServer server) {
        server.start();
        return server.running().kernel().readyForConnections();
    }

    private void put(SimulatedServer server, String key, int times) {
        var client = new StoreClient(members, server);
        for (var i = 0; i < times; i++) {
            client.put(key, "value");
        }
    }
}
