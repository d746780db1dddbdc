package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;

/// What one member can tell about the others.
class ClusterEventsTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    /// The kind and member of each, oldest first.
    private List<String> eventsAfter(int seconds, SimulatedServer server) {
        members.advance(Duration.ofSeconds(seconds));
        return http.json(server, "/cluster/events")
                .get("events")
                .valueStream()
                .map(event -> event.get("kind").asString() + " " + event.get("member").asString())
                .toList()
                .reversed();
    }

    private void compact(SimulatedServer server) {
        var revision = http.postJson(server, "/v3/kv/put", "{'key':'YQ=='}").at("/header/revision");
        http.postJson(server, "/v3/kv/compaction", "{'revision':%s}".formatted(revision));
    }

    @Test
    void aFollowerRecordsElectionsCompactionsProblemsAndMembershipChanges() {
        var servers = members.three();
        var observer = servers.get(1);
        assertThat(eventsAfter(3, observer)).startsWith("STARTED 2");

        http.postJson(observer, "/v3/balsa.v1.AdminService/Transfer", "{'to':'3'}");
        assertThat(eventsAfter(5, observer)).containsExactly("STARTED 2", "LEADER_ELECTED 3");
        compact(observer);
        assertThat(eventsAfter(1, observer)).endsWith("COMPACTED 0");
        servers.getFirst().crash();
        assertThat(eventsAfter(10, observer)).endsWith("PROBLEM_RAISED 1");
        http.postJson(observer, "/v3/cluster/member/remove", "{'ID':1}");
        assertThat(eventsAfter(3, observer)).endsWith("MEMBER_REMOVED 1", "PROBLEM_RESOLVED 1");
    }

    @Test
    void aProblemOfASecondIsNoEvent() {
        var servers = members.three();
        var before = eventsAfter(3, servers.getFirst());

        members.separate(servers.getLast());
        members.advance(Duration.ofSeconds(3));
        assertThat(http.get(servers.getFirst(), "/cluster/health")).contains("MEMBER_UNREACHABLE");
        members.heal();

        assertThat(eventsAfter(10, servers.getFirst())).isEqualTo(before);
    }

    @Test
    void frequentCompactionsDisplaceNoOtherEvents() {
        var server = members.alone();
        assertThat(eventsAfter(1, server)).containsExactly("STARTED 1");
        for (var round = 0; round < 2 * ClusterEvents.EVENTS_PER_KIND_MAX; round++) {
            compact(server);
            members.advance(Duration.ofSeconds(1));
        }

        assertThat(eventsAfter(1, server))
                .startsWith("STARTED 1")
                .hasSize(1 + ClusterEvents.EVENTS_PER_KIND_MAX);
    }

    @Test
    void aMemberRecordsTheMetricsOfTheOthersWhileTheyReport() {
        var servers = members.three();
        var observer = servers.get(1);
        assertThat(http.get(observer, "/metrics/recent")).startsWith("200 ");
        assertThat(http.get(servers.getLast(), "/metrics/recent")).startsWith("200 ");
        members.advance(Duration.ofSeconds(20));
        servers.getLast().crash();
        members.advance(Duration.ofSeconds(20));

        var heap = http.json(observer, "/metrics/recent").at("/members/2/series/heap_bytes");

        assertThat(heap.get(2).asLong()).isPositive();
        assertThat(heap.get(heap.size() - 1).isNull()).isTrue();
    }
}
