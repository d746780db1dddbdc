package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualHttpClient.Response;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Many gateway clients set no timeout, so a request without a response would hang them forever.
class GatewayWithoutAQuorumTest {
    /// Requests that pass validation.
    private static final Map<String, String> BODIES =
            Map.ofEntries(
                    Map.entry("kv/put", "{'key':'YQ=='}"),
                    Map.entry("kv/range", "{'key':'YQ=='}"),
                    Map.entry("kv/deleterange", "{'key':'YQ=='}"),
                    Map.entry("kv/txn", "{'success':[{'request_put':{'key':'YQ=='}}]}"),
                    Map.entry("kv/compaction", "{'revision':'1','physical':true}"),
                    Map.entry("lease/grant", "{'TTL':60}"),
                    Map.entry("lease/keepalive", "{'ID':'7'}"),
                    Map.entry("lease/revoke", "{'ID':'7'}"),
                    Map.entry("lease/timetolive", "{'ID':'7'}"),
                    Map.entry("lock/lock", "{'name':'YQ=='}"),
                    Map.entry("lock/unlock", "{'key':'YQ=='}"),
                    Map.entry("election/campaign", "{'name':'Yg=='}"),
                    Map.entry("election/leader", "{'name':'Yg=='}"),
                    Map.entry("cluster/member/list", "{'linearizable':true}"));

    /// These run until the client disconnects.
    private static final List<String> ENDLESS = List.of("watch", "election/observe");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void aLeaderRespondsToEveryRequest() {
        var servers = members.three();
        assertThatAllGetAResponse(leaveAlone(members.leader(servers), servers));
    }

    @Test
    void aFollowerRespondsToEveryRequest() {
        var servers = members.three();
        var leader = members.leader(servers);
        var follower = servers.stream().filter(server -> server != leader).findFirst();
        assertThatAllGetAResponse(leaveAlone(follower.orElseThrow(), servers));
    }

    private SimulatedServer leaveAlone(SimulatedServer last, List<SimulatedServer> servers) {
        http.postJson(last, "/v3/lease/grant", "{'TTL':600,'ID':7}");
        servers.stream().filter(server -> server != last).forEach(SimulatedServer::crash);
        return last;
    }

    private void assertThatAllGetAResponse(SimulatedServer server) {
        var responses = new TreeMap<String, CompletableFuture<Response>>();
        for (var path : new TreeSet<>(GatewayPaths.methods().keySet())) {
            if (!ENDLESS.contains(path)) {
                var body = BODIES.getOrDefault(path, "{}").replace('\'', '"').getBytes(UTF_8);
                responses.put(path, http.sendAsync(server, "POST", "/v3/" + path, body));
            }
        }

        members.advance(Duration.ofSeconds(30));

        assertThat(responses)
                .allSatisfy((path, response) -> assertThat(response).as(path).isCompleted());
    }
}
