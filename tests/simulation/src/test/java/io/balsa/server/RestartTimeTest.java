package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// A member restarts quickly, and keeps clients away until it can serve them.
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
    void aLargeIndexIsNotSavedEarly() {
        var server = members.alone(Map.of("snapshot.entries_max", "500"));

        put(server, "a".repeat(200_000), 1);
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
            var trigger = leader.running().member().node().trigger();
            trigger.purge(members.await(trigger.snapshot()).index());
        }
        members.cluster().peers().slowDown(leader.id(), follower.id(), Duration.ZERO, 700_000);

        members.await(start(follower));

        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().commitIndex());
    }

    @Test
    void withoutALeaderItWaitsForOnlyASecond() {
        var three = members.three();
        put(members.leader(three), "a", 1);
        members.advance(Duration.ofSeconds(1));
        three.forEach(SimulatedServer::crash);

        var ready = start(three.getFirst());
        assertThat(ready).isNotDone();
        members.advance(Duration.ofMillis(1_100));

        assertThat(ready).isCompleted();
    }

    private static CompletableFuture<?> start(SimulatedServer server) {
        server.start();
        return server.running().member().readyForConnections();
    }

    private void put(SimulatedServer server, String key, int times) {
        var client = new StoreClient(members, server);
        for (var i = 0; i < times; i++) {
            client.put(key, "value");
        }
    }
}
