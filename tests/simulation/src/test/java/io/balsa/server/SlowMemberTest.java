package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;

/// The clients of a member do not notice that its disk hangs.
class SlowMemberTest {
    /// A few round trips, and the votes of a handover.
    private static final Duration LATENCY_MAX = ofMillis(20);

    private static final String VALUE = "v".repeat(1_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final List<SimulatedServer> servers = members.three();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesAndReadsKeepTheirPace(boolean isLeader) {
        var slow = isLeader ? members.leader(servers) : members.followers(servers).getFirst();
        use(slow, 100);
        slow.host().machine().hangDisk();

        assertThat(use(slow, 1_000)).isLessThan(LATENCY_MAX);

        assertThat(members.leader(servers)).isNotEqualTo(slow);
        assertThat(slow.state().log().durableIndex()).isLessThan(slow.state().appliedIndex() - 999);
    }

    @Test
    void whatItHadAppliedButNotWrittenSurvivesAPowerCutOfAll() {
        var slow = members.followers(servers).getFirst();
        slow.host().machine().hangDisk();
        var revision = new StoreClient(members, slow).put("key", "acknowledged");

        servers.forEach(SimulatedServer::crash);
        slow.host().machine().unhangDisk();
        servers.forEach(SimulatedServer::start);
        members.advance(ofSeconds(10));

        assertThat(new StoreClient(members, slow).get("key", revision)).isEqualTo("acknowledged");
    }

    /// Its own log is complete as far as it knows, and the leader soon commits that.
    @Test
    void afterACrashItServesNothingOlderThanBefore() {
        var slow = members.followers(servers).getFirst();
        use(slow, 1);
        slow.host().machine().hangDisk();
        use(slow, 1_000);
        var before = slow.running().replica().revision();

        slow.crash();
        slow.host().machine().unhangDisk();
        slow.start();
        members.runUntil(() -> slow.isUp() && slow.running().member().store().hasCaughtUp());

        assertThat(slow.running().replica().revision()).isEqualTo(before);
    }

    /// Puts and gets every 10 ms, and returns the longest time that one took.
    private Duration use(SimulatedServer server, int times) {
        var client = new StoreClient(members, server);
        var longest = Duration.ZERO;
        for (var i = 0; i < times; i++) {
            var began = members.now();
            client.put("key", VALUE + i);
            assertThat(client.get("key", 0)).isEqualTo(VALUE + i);
            var took = members.now().minus(began);
            longest = took.compareTo(longest) > 0 ? took : longest;
            members.advance(ofMillis(10));
        }
        return longest;
    }
}
