package io.balsa.raft.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.transport.v1.Wire;
import io.balsa.raft.transport.v1.Wire.Envelope;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Heartbeat;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/// Checks a member's responses to single requests.
@Timeout(120)
class HttpRequestsIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final String FRAME = "application/vnd.balsa.raft-frame";
    private static final Envelope HEARTBEAT =
            Envelope.newBuilder()
                    .setGroup(GroupId.FIRST.value())
                    .setHeartbeat(Heartbeat.newBuilder().setTerm(3).setCommit(7).setStamp(5))
                    .build();

    private final HttpNetwork network = new HttpNetwork(HttpNetwork.timing(250, 8));
    private final Mailbox mailbox = new Mailbox();
    private final SocketTransport transport = network.loopback().open(ONE);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeEach
    void join() {
        transport.join(GroupId.FIRST, mailbox);
    }

    @AfterEach
    void close() throws IOException {
        client.shutdownNow();
        client.close();
        network.close();
    }

    @Test
    void acceptsAFrameThatIdentifiesItsSender() throws Exception {
        var first = post("/raft/vote", frame(hello()));
        var second = post("/raft/vote", frame(hello()));

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(Frame.parseFrom(first.body()).getHello().getFrom()).isEqualTo(1);
        assertThat(second.statusCode()).isEqualTo(204);
        assertThat(mailbox.mail())
                .containsOnly(new Mailbox.Mail(MemberId.of(2), ExampleMessages.heartbeat(5)));
    }

    @Test
    void respondsToPings() throws Exception {
        post("/raft/vote", frame(hello()));

        var pong = post("/raft/vote", Frame.newBuilder().setHello(hello()).setPing(7).build());

        assertThat(pong.statusCode()).isEqualTo(200);
        assertThat(Frame.parseFrom(pong.body()).getPing()).isEqualTo(7);
    }

    @Test
    void acceptsFramesOfSeveralMembersOnOneConnection() throws Exception {
        post("/raft/vote", frame(hello()));
        post("/raft/append", frame(hello().setFrom(3).setTraffic(Wire.Traffic.REPLICATION)));

        assertThat(mailbox.mail())
                .extracting(Mailbox.Mail::from)
                .containsOnly(MemberId.of(2), MemberId.of(3));
    }

    @Test
    void rejectsAnotherCluster() throws Exception {
        expectForbidden(
                hello().setCluster(HttpNetwork.CLUSTER + 1),
                "member 2 of cluster 0000000000c0ffef does not belong to the cluster of member 1");
    }

    @Test
    void rejectsAHandshakeForAnotherMember() throws Exception {
        expectForbidden(
                hello().setTo(3), "member 2 dialled member 3, but member 1 is at this address");
    }

    @Test
    void rejectsAFrameWithoutASender() throws Exception {
        post("/raft/vote", frame(hello()));

        var response = post("/raft/vote", Frame.newBuilder().addEnvelopes(HEARTBEAT).build());

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(transport.statistics().connections().handshakesRejected()).isEqualTo(1);
    }

    private void expectForbidden(Hello.Builder hello, String why) throws Exception {
        var response = post("/raft/vote", frame(hello));

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(text(response)).contains(why);
        assertThat(mailbox.mail()).isEmpty();
        assertThat(transport.statistics().connections().handshakesRejected()).isEqualTo(1);
    }

    @Test
    void rejectsBytesThatAreNotAFrame() throws Exception {
        expectRejection(
                send(request("/raft/vote", new byte[] {1, 2, 3})), 400, "a malformed frame");
    }

    @Test
    void rejectsAMalformedFirstFrame() throws Exception {
        var frame = Frame.newBuilder().setHello(hello()).addEnvelopes(Envelope.newBuilder());

        expectRejection(post("/raft/vote", frame.build()), 400, "no known message");
    }

    @Test
    void rejectsAFrameOnTheWrongPath() throws Exception {
        expectRejection(
                post("/raft/append", frame(hello())),
                400,
                "a frame is sent to the path of its traffic kind");
    }

    @Test
    void rejectsAFrameThatIsTooLargeBeforeItIsRead() throws Exception {
        var bytes = new byte[HttpNetwork.LIMITS.frameBytesMax() + 1];

        expectRejection(
                send(request("/raft/append", bytes)),
                413,
                "a frame of 524289 bytes, but the limit is 524288");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/raft", "/raft/vote/", "/kv/a", "/raft/vote?a=b"})
    void listsThePeerPaths(String path) throws Exception {
        expectRejection(post(path, frame(hello())), 404, "this is the peer port");
    }

    @Test
    void rejectsALargeFrameOfAStrangerByItsFirstBytes() throws Exception {
        var frame =
                Frame.newBuilder()
                        .setHello(hello().setCluster(HttpNetwork.CLUSTER + 1))
                        .setPayloads(ByteString.copyFrom(new byte[400_000]));
        try (var caller = new RawHttpConnection(transport.port())) {
            caller.send(frame.build(), 5_000);

            assertThat(caller.receive()).contains("403 Forbidden");
        }
    }

    @Test
    void rejectsOtherMethods() throws Exception {
        var response = send(HttpRequest.newBuilder(uri("/raft/vote")).GET().build());

        expectRejection(response, 405, "use POST");
        assertThat(response.headers().firstValue("allow")).contains("POST");
    }

    @Test
    void rejectsOtherContent() throws Exception {
        var json =
                HttpRequest.newBuilder(uri("/raft/vote"))
                        .header("content-type", "application/json")
                        .POST(BodyPublishers.ofString("{}"))
                        .build();

        expectRejection(send(json), 415, FRAME);
    }

    @Test
    void rejectsABodyWithoutItsLength() throws Exception {
        var bytes = RawHttpConnection.bytes(frame(hello()));
        var chunked =
                HttpRequest.newBuilder(uri("/raft/vote"))
                        .header("content-type", FRAME)
                        .POST(BodyPublishers.fromPublisher(BodyPublishers.ofByteArray(bytes)))
                        .build();

        expectRejection(send(chunked), 411, "without Content-Length");
    }

    @Test
    void notifiesAConnectionThatWasReplaced() throws Exception {
        try (var older = new RawHttpConnection(transport.port())) {
            older.send(Frame.newBuilder().setHello(hello()).build());
            assertThat(older.receive()).contains("200 OK");

            post("/raft/vote", frame(hello()));

            assertThat(older.receive())
                    .contains(
                            "409 Conflict", "replaced by a newer connection from the same member");
        }
    }

    @Test
    void announcesItsShutdown() throws Exception {
        try (var caller = new RawHttpConnection(transport.port())) {
            caller.send(Frame.newBuilder().setHello(hello()).build());
            assertThat(caller.receive()).contains("200 OK");

            transport.close();

            assertThat(caller.receive())
                    .contains("503 Service Unavailable", "member 1", "is shutting down");
        }
    }

    @Test
    void respondsToPipelinedRequestsInOrder() throws Exception {
        try (var caller = new RawHttpConnection(transport.port())) {
            for (int ping = 1; ping <= 20; ping++) {
                caller.send(Frame.newBuilder().setHello(hello()).setPing(ping).build());
            }

            for (int ping = 1; ping <= 20; ping++) {
                var body = caller.receive().split("\r\n\r\n", 2)[1];
                assertThat(Frame.parseFrom(body.getBytes(ISO_8859_1)).getPing()).isEqualTo(ping);
            }
        }
    }

    private void expectRejection(HttpResponse<byte[]> response, int status, String why) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(text(response)).contains(why);
        assertThat(mailbox.mail()).isEmpty();
        assertThat(transport.statistics().received().framesRejected()).isEqualTo(1);
    }

    private HttpResponse<byte[]> post(String path, Frame frame) throws Exception {
        return send(request(path, RawHttpConnection.bytes(frame)));
    }

    private HttpRequest request(String path, byte[] bytes) {
        return HttpRequest.newBuilder(uri(path))
                .header("content-type", FRAME)
                .POST(BodyPublishers.ofByteArray(bytes))
                .build();
    }

    private HttpResponse<byte[]> send(HttpRequest request) throws Exception {
        return client.send(request, BodyHandlers.ofByteArray());
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + transport.port() + path);
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), UTF_8);
    }

    private static Frame frame(Hello.Builder hello) {
        return Frame.newBuilder().setHello(hello).addEnvelopes(HEARTBEAT).build();
    }

    private static Hello.Builder hello() {
        return Hello.newBuilder()
                .setProtocol(1)
                .setOldestProtocol(1)
                .setCluster(HttpNetwork.CLUSTER)
                .setFrom(2)
                .setTo(1)
                .setTraffic(Wire.Traffic.LEADERSHIP);
    }
}
