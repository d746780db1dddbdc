package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Checks that leadership avoids members that have just started, and that nothing urgent waits.
class SuccessorsTest {
    private static final Duration WARM_UP = ofSeconds(61);

    /// Long enough for a restarted member to be healthy, and to pass the stabilization time.
    private static final Duration RETURN = ofSeconds(8);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private List<SimulatedServer> warmMembers(int... priorities) {
        var settings =
                IntStream.range(0, priorities.length)
                        .mapToObj(i -> settings(i + 1, priorities.length, priorities[i]))
                        .toList();
        var servers = members.startAll(settings);
        members.advance(WARM_UP);
        return servers;
    }

    private static Map<String, String> settings(int id, int size, int priority) {
        return VirtualMembers.settings(
                id,
                size,
                Map.of("raft.priority", "" + priority, "autopilot.stabilization_secs", "2"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLeaderThatStopsPrefersTheWarmFollower(int restarted) {
        var servers = warmMembers(100, 100, 100);
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        members.restart(followers.get(restarted));
        members.advance(RETURN);

        members.stop(leader);

        assertThat(members.leader(followers)).isEqualTo(followers.get(1 - restarted));
    }

    @Test
    void aLeaderThatStopsWaitsForNoWarmUp() {
        var servers = warmMembers(100, 100, 100);
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        followers.forEach(members::restart);
        members.advance(RETURN);
        var began = members.now();

        members.stop(leader);

        assertThat(members.leader(followers)).isIn(followers);
        assertThat(members.now().minus(began)).isLessThan(ofMillis(500));
    }

    @Test
    void priorityCountsMoreThanWarmthWhenALeaderStops() {
        var servers = warmMembers(100, 50, 10);
        members.restart(servers.get(1));
        members.advance(RETURN);

        members.stop(servers.getFirst());

        assertThat(members.leader(servers.subList(1, 3))).isEqualTo(servers.get(1));
    }

    @Test
    void leadershipReturnsToTheHighestPriorityOnceThatIsWarm() {
        var servers = warmMembers(100, 50, 10);

        members.restart(servers.getFirst());

        members.advance(WARM_UP.minus(RETURN));
        assertThat(members.leader(servers)).isEqualTo(servers.get(1));
        members.advance(RETURN.multipliedBy(2));
        assertThat(members.leader(servers)).isEqualTo(servers.getFirst());
    }

    @Test
    void anOperatorMovesLeadershipToAColdMember() {
        var servers = warmMembers(100, 100, 100);
        var leader = members.leader(servers);
        var cold = members.followers(servers).getFirst();
        members.restart(cold);
        members.advance(RETURN);

        members.await(leader.running().kernel().node().membership().transferLeadership(cold.id()));

        members.advance(RETURN);
        assertThat(members.leader(servers)).isEqualTo(cold);
    }
}
