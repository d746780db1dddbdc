package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Base64;

class GatewayStreamsTest {
    private static final String ALL = "{'create_request':{'key':'AA==','range_end':'AA=='}}";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    /// Some clients parse each chunk separately.
    @Test
    void showsEachChangeAsALineAndAChunk() {
        var server = members.alone();
        try (var watch = http.stream(server, "/v3/watch", ALL)) {
            assertThat(watch.head().status()).isEqualTo(200);
            assertThat(watch.head().headers()).containsEntry("content-type", "application/json");
            assertThat(watch.chunk()).endsWith("\"created\":true}}\n");

            http.postJson(server, "/v3/kv/put", "{'key':'YQ==','value':'MQ=='}");
            assertThat(watch.chunk().replace('"', '\''))
                    .startsWith("{'result':{'header':{")
                    .endsWith(
                            "'events':[{'kv':{'key':'YQ==','create_revision':'2',"
                                    + "'mod_revision':'2','version':'1','value':'MQ=='}}]}}\n");
            http.postJson(server, "/v3/kv/deleterange", "{'key':'YQ=='}");
            assertThat(watch.chunk().replace('"', '\''))
                    .endsWith(
                            "'events':[{'type':'DELETE',"
                                    + "'kv':{'key':'YQ==','mod_revision':'3'}}]}}\n");
        }
        members.await(() -> metric(server, "watch_watchers") == 0);
    }

    @Test
    void respondsToEveryRequestOfABody() {
        var server = members.alone();
        var two = "{'create_request':{'key':'YQ=='}} {'create_request':{'key':'Yg=='}}";
        try (var watch = http.stream(server, "/v3/watch", two)) {
            assertThat(watch.chunk()).endsWith("\"created\":true}}\n");
            assertThat(watch.chunk()).endsWith("\"watch_id\":\"1\",\"created\":true}}\n");
        }
    }

    @Test
    void givesAStreamThatFailsAtOnceTheStatusOfItsError() {
        var server = members.withoutAQuorum();
        var rejected =
                http.send(
                        server,
                        "POST",
                        "/v3/watch",
                        ALL.replace('\'', '"'),
                        "grpc-metadata-hasleader",
                        "true");

        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body()).contains("\"error\":\"etcdserver: no leader\"", "\"code\":14");
    }

    /// The changes that it does not read stay in the history, not in buffers for this client.
    @Test
    void pausesTheWatchOfAClientThatDoesNotReadAndShowsItEverythingLater() {
        var server = members.alone();
        var value = Base64.getEncoder().encodeToString(new byte[100_000]);
        var count = 200;
        try (var watch = http.stream(server, "/v3/watch", ALL)) {
            for (var put = 0; put < count; put++) {
                http.postJson(server, "/v3/kv/put", "{'key':'YQ==','value':'%s'}".formatted(value));
            }
            assertThat(metric(server, "watch_watchers_behind")).isEqualTo(1);

            watch.chunk();
            var seen = 0;
            while (seen < count) {
                seen += watch.chunk().split("\"kv\":", -1).length - 1;
            }
            assertThat(seen).isEqualTo(count);
        }
    }

    /// A lock granted to a disconnected client would never be released.
    @Test
    void takesAWaiterThatLeavesOutOfTheQueueOfALock() {
        var server = members.alone();
        var lock = "{'name':'YQ=='}";
        var held = http.postJson(server, "/v3/lock/lock", lock).get("key").stringValue();
        var queue = "{'key':'YS8=','range_end':'YTA=','count_only':true}";

        try (var _ = http.stream(server, "/v3/lock/lock", lock)) {
            members.await(() -> count(server, queue) == 2);
        }

        members.await(() -> count(server, queue) == 1);
        http.postJson(server, "/v3/lock/unlock", "{'key':'%s'}".formatted(held));
        assertThat(http.post(server, "/v3/lock/lock", lock)).startsWith("200 ");
    }

    private int count(SimulatedServer server, String range) {
        return http.postJson(server, "/v3/kv/range", range).get("count").asInt();
    }

    private double metric(SimulatedServer server, String name) {
        return http.get(server, "/metrics", "accept", "text/plain")
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
