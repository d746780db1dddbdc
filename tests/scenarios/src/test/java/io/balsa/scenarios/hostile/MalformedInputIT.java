package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberHttpClient;
import io.balsa.scenarios.MemberHttpClient.Response;
import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.KVGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;

/// Malformed HTTP/1.1 and gRPC requests are rejected with a reason, write nothing, smuggle no
/// second request, and do not flood the log.
class MalformedInputIT {
    private static final String HEAD = "POST /kv/k HTTP/1.1\r\nHost: x\r\n";
    private static final String CHUNKED = HEAD + "Transfer-Encoding: chunked\r\n";
    private static final String CHUNKS = "\r\n5\r\nhello\r\n0\r\n\r\n";
    private static final String SMUGGLED =
            "POST /kv/smuggled HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n1";

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void malformedRequestsAreRejectedAndChangeNothing() throws Exception {
        cluster.start(1, _ -> {});
        var member = cluster.awaitLeader();
        cluster.put(member, "k", "mine");
        // A lenient decoder would turn invalid text into this key, "?".
        cluster.put(member, "%3F", "theirs");

        sendAmbiguousFraming(member);
        sendInvalidText(member.http());
        sendInvalidProtobuf(member);

        assertThat(member.http().value("k")).contains("mine");
        assertThat(member.http().value("%3F")).contains("theirs");
        assertThat(member.http().get("/kv/smuggled"))
                .isEqualTo(new Response(404, "{\"error\":\"Key 'smuggled' not found\"}"));
    }

    private static void sendAmbiguousFraming(MemberProcess member) throws IOException {
        assertRejected(member, 400, CHUNKED + "\r\n5\r\nhello\r\nZZ\r\n");
        assertRejected(member, 400, CHUNKED + "Content-Length: 5\r\n" + CHUNKS);
        assertRejected(member, 400, HEAD + "Content-Length: 5\r\nContent-Length: 6\r\n\r\nhello");
        assertRejected(member, 400, HEAD + "Content-Length: +5\r\n\r\nhello");
        assertRejected(member, 400, HEAD + "X: a\r\n Content-Length: 5\r\n\r\nhello");
        assertRejected(member, 400, HEAD + "Content-Length : 5\r\n\r\nhello");
        assertRejected(member, 501, HEAD + "Transfer-Encoding: gzip, chunked\r\n" + CHUNKS);
        assertRejected(member, 400, HEAD + "Host: y\r\nContent-Length: 5\r\n\r\nhello");
    }

    /// Sends the request with another one behind it, and reads until the member disconnects.
    private static void assertRejected(MemberProcess member, int status, String request)
            throws IOException {
        var http = new RawHttp(InetAddress.getLoopbackAddress(), member.clientPort());
        try (var socket = http.send((request + SMUGGLED).getBytes(UTF_8))) {
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .as(request)
                    .startsWith("HTTP/1.1 " + status + " ")
                    .doesNotContain("HTTP/1.1 200");
        }
    }

    private static void sendInvalidText(MemberHttpClient http) throws InterruptedException {
        assertBadRequest(
                http.post("/kv/write", "{\"key\":\"\\ud800\",\"value\":\"x\"}"),
                "unpaired surrogate");
        assertBadRequest(
                http.post("/kv/write", "{\"key\":\"k\",\"value\":\"x\""), "malformed JSON");
        assertBadRequest(http.post("/kv/%ff", "x"), "percent-encoding");
    }

    private static void assertBadRequest(Response response, String reason) {
        assertThat(response.status()).as("%s", response).isEqualTo(400);
        assertThat(response.body()).contains(reason);
    }

    private void sendInvalidProtobuf(MemberProcess member) {
        var channel = cluster.connect(member);
        var linesBefore = member.log().lines().count();
        for (var i = 0; i < 20; i++) {
            assertThat(AttackRun.call(channel, KVGrpc.getPutMethod(), new byte[] {-1}))
                    .isEqualTo("INVALID_ARGUMENT");
        }
        assertThat(member.log().lines().count() - linesBefore)
                .as("log lines")
                .isLessThanOrEqualTo(2);
    }
}
