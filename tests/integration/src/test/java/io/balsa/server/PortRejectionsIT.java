package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;

/// Requests that the client port rejects are counted and get a request id, like all others.
class PortRejectionsIT {
    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void countsThemAndGivesThemAnId() throws Exception {
        var server =
                members.alone(
                        Map.of(
                                "internal.http_head_bytes_max",
                                "1000",
                                "internal.request_timeout_ms",
                                "500"));
        var half = "POST /kv/a HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n1";

        expect(server, get("/" + "x".repeat(1_000), ""), "414", "must not exceed 1000 bytes");
        expect(
                server,
                get("/", "X: " + "x".repeat(1_000) + "\r\n"),
                "431",
                "must not exceed 1000 bytes");
        expect(server, "\0\0\0\0\0\0", "400", "neither HTTP/1.1 nor HTTP/2");
        expect(server, half, "408", "within the request timeout");
        expect(server, "GET / HTTP/1.1\r\nHost: x\r\n", "408", "within the request timeout", 2);
    }

    private static String get(String target, String header) {
        return "GET %s HTTP/1.1\r\nHost: x\r\n%s\r\n".formatted(target, header);
    }

    private static void expect(Server server, String request, String status, String words)
            throws IOException {
        expect(server, request, status, words, 1);
    }

    /// @param count the number of rejected requests so far
    private static void expect(
            Server server, String request, String status, String words, int count)
            throws IOException {
        assertThat(exchange(server, request))
                .startsWith("HTTP/1.1 " + status)
                .containsPattern("(?i)x-request-id: [0-9a-f-]{36}")
                .contains(words);
        assertThat(exchange(server, "GET /metrics HTTP/1.0\r\n\r\n"))
                .containsPattern(
                        "http_requests_total\\{endpoint=\"unknown\",method=\"unknown\","
                                + "node_id=\"1\",status=\"%s\"} %d".formatted(status, count));
    }

    private static String exchange(Server server, String request) throws IOException {
        var address = server.clientAddress();
        try (var socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}
