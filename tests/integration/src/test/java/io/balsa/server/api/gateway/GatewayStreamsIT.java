package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What the gateway's streams need from a real connection.
class GatewayStreamsIT {
    private static final String ALL = "{'create_request':{'key':'AA==','range_end':'AA=='}}";

    @RegisterExtension final TestCluster members = new TestCluster();
    @RegisterExtension final TestHttpClient http = new TestHttpClient();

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

    /// Reading pauses after a pipelined request. Only epoll still reports the disconnect then.
    @Test
    @EnabledOnOs(OS.LINUX)
    void noticesThatAClientHasLeftWhichHadSentItsNextRequest() throws Exception {
        var server = members.alone();
        try (var watch = new ChunkedReader(server, "/v3/watch", ALL)) {
            watch.head();
            watch.chunk();
            TestCluster.await(() -> metric(server, "watch_watchers") == 1);
            watch.send("/v3/kv/range", "{'key':'YQ=='}");
        }

        TestCluster.await(() -> metric(server, "watch_watchers") == 0);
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
