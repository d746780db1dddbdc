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

    /// All paths that etcd has.
    private static final String PATHS =
            """
            kv/range kv/put kv/deleterange kv/txn kv/compaction watch lease/grant lease/revoke
            kv/lease/revoke lease/keepalive lease/timetolive kv/lease/timetolive lease/leases
            kv/lease/leases cluster/member/add cluster/member/remove cluster/member/update
            cluster/member/list cluster/member/promote maintenance/alarm maintenance/status
            maintenance/defragment maintenance/hash maintenance/hashkv maintenance/snapshot
            maintenance/transfer-leadership maintenance/downgrade auth/enable auth/disable
            auth/status auth/authenticate auth/user/add auth/user/get auth/user/list
            auth/user/delete auth/user/changepw auth/user/grant auth/user/revoke auth/role/add
            auth/role/get auth/role/list auth/role/delete auth/role/grant auth/role/revoke
            lock/lock lock/unlock election/campaign election/proclaim election/leader
            election/observe election/resign
            """;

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
        for (var path : PATHS.strip().split("\\s+", -1)) {
            if (!ENDLESS.contains(path)) {
                var body = BODIES.getOrDefault(path, "{}").replace('\'', '"').getBytes(UTF_8);
                responses.put(path, http.sendAsync(server, "POST", "/v3/" + path, body));
            }
        }

        members.advance(Duration.ofSeconds(30));

        assertThat(responses)
                .allSatisfy((path, response) -> assertThat(response).as(path).isCompleted())
                .allSatisfy((path, response) ->
                        assertThat(response.join().body()).as(path).doesNotContain("has no path"));
    }
}
