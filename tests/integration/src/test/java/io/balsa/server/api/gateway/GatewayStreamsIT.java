package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;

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

    @Test
    void aWebSocketCarriesRequestsAndResponses() throws Exception {
        var server = members.alone();
        try (var watch = new Messages(server, "/v3/watch", builder -> builder)) {
            watch.send(ALL);
            assertThat(watch.next()).contains("\"created\":true").endsWith("}}");
            var large = "A".repeat(1_600_000);
            http.postJson(server, "/v3/kv/put", "{'key':'YQ==','value':'%s'}".formatted(large));
            assertThat(watch.next()).startsWith("{\"result\":").contains(large).endsWith("}}");
            watch.send("{'cancel_request':{}}");
            assertThat(watch.next()).contains("\"canceled\":true");
            watch.socket.sendText("{\"create_request\":", false).join();
            watch.send("{'key':'YQ=='}}");
            assertThat(watch.next()).contains("\"watch_id\":\"1\"");

            watch.send("{'create_request':1}");

            assertThat(watch.next()).startsWith("{\"error\":").contains("must be an object");
            assertThat(watch.next()).isEqualTo("closed 1000");
        }
        TestCluster.await(() -> metric(server, "watch_watchers") == 0);
    }

    @Test
    void aWebSocketIsCheckedLikeAnyRequest() throws Exception {
        var server = members.alone();
        assertThatThrownBy(() ->
                        new Messages(
                                server,
                                "/v3/watch",
                                builder -> builder.header("origin", "http://other.test")))
                .hasStackTraceContaining("403");
        assertThatThrownBy(() -> new Messages(server, "/v3/kv/put", builder -> builder))
                .hasStackTraceContaining("400");
        http.postJson(server, "/v3/auth/user/add", "{'name':'root','password':'x'}");
        http.postJson(server, "/v3/auth/user/grant", "{'user':'root','role':'root'}");
        http.postJson(server, "/v3/auth/enable", "{}");
        var token =
                http.postJson(server, "/v3/auth/authenticate", "{'name':'root','password':'x'}")
                        .get("token")
                        .asString();

        try (var anonymous = new Messages(server, "/v3/watch", builder -> builder);
                var root =
                        new Messages(
                                server,
                                "/v3/watch",
                                builder -> builder.subprotocols("Bearer", token))) {
            anonymous.send(ALL);
            root.send(ALL);
            assertThat(anonymous.next()).contains("user name is empty");
            assertThat(root.next()).endsWith("\"created\":true}}");

            root.socket.sendText(" ".repeat(5_000), false).join();
            root.send(" ".repeat(5_000));
            assertThat(root.next()).isEqualTo("closed 1009");
        }
    }

    @Test
    void closesAnIdleWebSocketWhenTheMemberStops() throws Exception {
        var server = members.alone();
        try (var idle = new Messages(server, "/v3/election/observe", builder -> builder)) {
            server.close();

            assertThat(idle.next()).isEqualTo("closed 1001");
        }
    }

    /// The JDK's WebSocket client.
    private static final class Messages implements WebSocket.Listener, AutoCloseable {
        private final HttpClient client = HttpClient.newHttpClient();
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final StringBuilder parts = new StringBuilder();
        private final WebSocket socket;

        Messages(Server server, String path, UnaryOperator<WebSocket.Builder> options) {
            var uri = URI.create("ws://" + server.clientAddress() + path);
            socket = options.apply(client.newWebSocketBuilder()).buildAsync(uri, this).join();
            socket.request(Long.MAX_VALUE / 2);
        }

        void send(String json) {
            socket.sendText(json.replace('\'', '"'), true).join();
        }

        String next() throws InterruptedException {
            return requireNonNull(received.poll(1, MINUTES));
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence part, boolean isLast) {
            parts.append(part);
            if (isLast) {
                received.add(parts.toString());
                parts.setLength(0);
            }
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            received.add("closed " + status);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            received.add("closed by " + failure);
        }

        @Override
        public void close() {
            socket.abort();
            client.shutdownNow();
        }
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
