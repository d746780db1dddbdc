package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

class GatewayStreamsIT {
    private static final String ALL = "{'create_request':{'key':'AA==','range_end':'AA=='}}";

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    /// Some clients parse each chunk separately.
    @Test
    void showsEachChangeAsALineAndAChunk() throws Exception {
        var server = members.alone();
        try (var watch = new ChunkedReader(server, "/v3/watch", ALL)) {
            assertThat(watch.head()).startsWith("HTTP/1.1 200 OK\n").contains("application/json");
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
        TestMembers.await(() -> metric(server, "watch_watchers") == 0);
    }

    @Test
    void respondsToEveryRequestOfABody() throws Exception {
        var server = members.alone();
        var two = "{'create_request':{'key':'YQ=='}} {'create_request':{'key':'Yg=='}}";
        try (var watch = new ChunkedReader(server, "/v3/watch", two)) {
            watch.head();
            assertThat(watch.chunk()).endsWith("\"created\":true}}\n");
            assertThat(watch.chunk()).endsWith("\"watch_id\":\"1\",\"created\":true}}\n");
        }
    }

    @Test
    void endsACompletedStreamAndReusesTheConnection() throws Exception {
        var server = members.alone();
        http.postJson(server, "/v3/lease/grant", "{'TTL':60,'ID':7}");

        for (var time = 0; time < 3; time++) {
            assertThat(http.post(server, "/v3/lease/keepalive", "{'ID':'7'}"))
                    .startsWith("200 {\"result\":{")
                    .endsWith("\"ID\":\"7\",\"TTL\":\"60\"}}\n");
        }
        assertThat(http.post(server, "/v3/lease/keepalive", "")).isEqualTo("200 ");
        assertThat(http.post(server, "/v3/lease/keepalive", "{'ID':'x'}")).startsWith("400 ");
    }

    @Test
    void givesAStreamThatFailsAtOnceTheStatusOfItsError() throws Exception {
        var server = members.start(withoutAGroup());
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

    private Map<String, String> withoutAGroup() throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.put("cluster.bootstrap", "false");
        return settings;
    }

    /// The changes that it does not read stay in the history, not in buffers for this client.
    @Test
    void pausesTheWatchOfAClientThatDoesNotReadAndShowsItEverythingLater() throws Exception {
        var server = members.alone();
        var value = Base64.getEncoder().encodeToString(new byte[100_000]);
        var count = 200;
        try (var watch = new ChunkedReader(server, "/v3/watch", ALL)) {
            for (var put = 0; put < count; put++) {
                http.postJson(server, "/v3/kv/put", "{'key':'YQ==','value':'%s'}".formatted(value));
            }
            assertThat(metric(server, "watch_watchers_behind")).isEqualTo(1);

            watch.head();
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
    void takesAWaiterThatLeavesOutOfTheQueueOfALock() throws Exception {
        var server = members.alone();
        var lock = "{'name':'YQ=='}";
        var held = http.postJson(server, "/v3/lock/lock", lock).get("key").textValue();
        var queue = "{'key':'YS8=','range_end':'YTA=','count_only':true}";

        try (var _ = new ChunkedReader(server, "/v3/lock/lock", lock)) {
            TestMembers.await(() -> count(server, queue) == 2);
        }

        TestMembers.await(() -> count(server, queue) == 1);
        http.postJson(server, "/v3/lock/unlock", "{'key':'%s'}".formatted(held));
        assertThat(http.post(server, "/v3/lock/lock", lock)).startsWith("200 ");
    }

    /// Reading pauses after a pipelined request. Only epoll still reports the disconnect then.
    @Test
    @EnabledOnOs(OS.LINUX)
    void noticesThatAClientHasLeftWhichHadSentItsNextRequest() throws Exception {
        var server = members.alone();
        try (var watch = new ChunkedReader(server, "/v3/watch", ALL)) {
            watch.head();
            watch.chunk();
            TestMembers.await(() -> metric(server, "watch_watchers") == 1);
            watch.send("/v3/kv/range", "{'key':'YQ=='}");
        }

        TestMembers.await(() -> metric(server, "watch_watchers") == 0);
    }

    private int count(Server server, String range) {
        try {
            return http.postJson(server, "/v3/kv/range", range).get("count").asInt();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void endsStreamsWhenTheMemberStops() throws Exception {
        var server = members.alone();
        try (var watch = new ChunkedReader(server, "/v3/watch", ALL)) {
            watch.head();
            watch.chunk();

            server.close();

            assertThat(watch.chunk())
                    .startsWith("{\"error\":{\"grpc_code\":14,\"http_code\":503,")
                    .contains("etcdserver: server stopped");
            assertThat(watch.chunk()).isEmpty();
        }
    }

    private double metric(Server server, String name) {
        try {
            return http.get(server, "/metrics", "accept", "text/plain")
                    .lines()
                    .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .findFirst()
                    .orElseThrow();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }
}
