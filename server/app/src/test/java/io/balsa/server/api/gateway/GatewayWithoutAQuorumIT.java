package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Future.State;

/// Many gateway clients set no timeout, so a request without a response would hang them forever.
@Order(2) // Slow classes start first.
class GatewayWithoutAQuorumIT {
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

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void aLeaderRespondsToEveryRequest() throws Exception {
        var servers = members.threeWithSlowStepDown();
        assertThatAllGetAResponse(leaveAlone(TestMembers.leader(servers), servers));
    }

    @Test
    void aFollowerRespondsToEveryRequest() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var follower = servers.stream().filter(server -> server != leader).findFirst();
        assertThatAllGetAResponse(leaveAlone(follower.orElseThrow(), servers));
    }

    private Server leaveAlone(Server last, List<Server> servers) throws Exception {
        http.postJson(last, "/v3/lease/grant", "{'TTL':600,'ID':7}");
        servers.stream().filter(server -> server != last).forEach(Server::close);
        return last;
    }

    private void assertThatAllGetAResponse(Server server) throws Exception {
        var replies = new TreeMap<String, Future<String>>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var path : GatewayPaths.methods().keySet()) {
                if (!ENDLESS.contains(path)) {
                    Callable<String> request =
                            () -> http.post(server, "/v3/" + path, BODIES.getOrDefault(path, "{}"));
                    replies.put(path, clients.submit(request));
                }
            }
        }
        assertThat(replies)
                .allSatisfy((_, reply) -> assertThat(reply.state()).isEqualTo(State.SUCCESS));
    }
}
