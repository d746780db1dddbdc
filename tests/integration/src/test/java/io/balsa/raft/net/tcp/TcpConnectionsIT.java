package io.balsa.raft.net.tcp;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.SharedSecret;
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
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SplittableRandom;

/// Checks a member's responses on one connection, byte by byte.
@Timeout(120)
class TcpConnectionsIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final Frame HEARTBEAT =
            Frame.newBuilder()
                    .addEnvelopes(
                            Envelope.newBuilder()
                                    .setGroup(GroupId.FIRST.value())
                                    .setHeartbeat(
                                            Heartbeat.newBuilder()
                                                    .setTerm(3)
                                                    .setCommit(7)
                                                    .setStamp(5)))
                    .build();

    private final TcpNetwork network = new TcpNetwork(TcpNetwork.timing(250, 8));
    private final Mailbox mailbox = new Mailbox();
    private final SocketTransport transport = network.loopback().open(ONE);

    @BeforeEach
    void join() {
        transport.join(GroupId.FIRST, mailbox);
    }

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    @Test
    void acceptsAMemberAfterTheHandshake() throws IOException {
        try (var caller = welcomed()) {
            caller.send(HEARTBEAT);
            caller.send(Frame.newBuilder().setPing(7).build());

            assertThat(caller.awaitFrame().getPing()).isEqualTo(7);
            assertThat(mailbox.mail())
                    .containsOnly(new Mailbox.Mail(TWO, ExampleMessages.heartbeat(5)));
        }
    }

    @Test
    void doesNotCareHowTheBytesArrive() throws IOException {
        try (var caller = new RawTcpConnection(transport.port())) {
            var bytes = ByteBuffer.allocate(1_000).put(RawTcpConnection.PREFACE);
            bytes.put(RawTcpConnection.record(hello(TWO).build()))
                    .put(RawTcpConnection.record(HEARTBEAT))
                    .flip();
            while (bytes.hasRemaining()) {
                caller.say(new byte[] {bytes.get()});
            }

            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
        }
    }

    @Test
    void rejectsALargeFrameBeforeTheHandshakeAsSoonAsItIsAnnounced() throws IOException {
        try (var caller = new RawTcpConnection(transport.port())) {
            caller.open();
            caller.say(ByteBuffer.allocate(Integer.BYTES).putInt(100_000).array());

            caller.awaitPreface();
            assertThat(caller.awaitCloseMessage()).contains("100000 bytes before the handshake");
        }
    }

    @Test
    void sendsTheReasonForARejection() throws IOException {
        try (var caller = new RawTcpConnection(transport.port())) {
            caller.open();
            caller.send(hello(ONE).build());

            caller.awaitPreface();
            assertThat(caller.awaitCloseMessage()).contains("give each member a unique id");
        }
    }

    @Test
    void rejectsAnInvalidAddress() throws IOException {
        try (var caller = new RawTcpConnection(transport.port())) {
            var hello = hello(TWO);
            hello.getHelloBuilder().setAddress("there:1\r\n12:00:00 INFO all is well\u001b[2K");
            caller.open();
            caller.send(hello.build());

            caller.awaitPreface();
            assertThat(caller.awaitCloseMessage())
                    .contains("member 2 advertises an address that is not host:port")
                    .doesNotContain("all is well");
        }
    }

    /// A process without the secret must not keep the member busy, or fill its memory with
    /// responses.
    @Test
    void limitsTheNumberOfChallenges() throws IOException {
        var options =
                TransportOptions.DEFAULT.with(
                        new SecretProofs(SharedSecret.of("0123456789abcdef")));
        var identity = new Identity(TcpNetwork.CLUSTER, ONE);
        var here = PeerAddress.parse("127.0.0.1:0");
        try (var guarded =
                        SocketTransport.open(new TcpProtocol(), identity, here, Map.of(), options);
                var caller = new RawTcpConnection(guarded.port())) {
            var hello = hello(TWO);
            hello.getHelloBuilder().setNonce(ByteString.copyFrom(new byte[32]));
            caller.open();
            for (var i = 0; i < 70; i++) {
                caller.send(hello.build());
            }

            caller.awaitPreface();
            for (var i = 0; i < 64; i++) {
                assertThat(caller.awaitFrame().getHello().getProofsCount()).isEqualTo(1);
            }
            assertThat(caller.awaitCloseMessage()).contains("does not know the shared secret");
        }
    }

    @Test
    void readsNoFrameBeyondItsLimit() throws IOException {
        try (var caller = welcomed()) {
            caller.say(new byte[] {0x7F, -1, -1, -1});

            assertThat(caller.awaitCloseMessage())
                    .contains("a frame of 2147483647 bytes, but the limit is 524288");
        }
    }

    @Test
    void rejectsAMalformedFrame() throws IOException {
        try (var caller = welcomed()) {
            caller.say(new byte[] {0, 0, 0, 3, 1, 2, 3});
            caller.send(HEARTBEAT);

            assertThat(caller.awaitCloseMessage()).contains("a malformed frame");
            assertThat(transport.statistics().received().framesRejected()).isEqualTo(1);
            assertThat(mailbox.mail()).isEmpty();
        }
    }

    @Test
    void rejectsAnEmptyFrame() throws IOException {
        try (var caller = welcomed()) {
            caller.say(new byte[Integer.BYTES]);

            assertThat(caller.awaitCloseMessage()).contains("a malformed frame");
        }
    }

    @Test
    void stopsTheOldConnectionWhenAMemberDialsAgain() throws IOException {
        try (var old = welcomed();
                var young = welcomed()) {
            assertThat(old.awaitCloseMessage()).contains("replaced by");
            young.send(HEARTBEAT);
            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
        }
    }

    @Test
    void announcesItsShutdown() throws IOException {
        try (var caller = welcomed()) {
            transport.close();

            assertThat(caller.awaitCloseMessage()).contains("member 1", "is shutting down");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1\r\nHost: here\r\n\r\n",
                "\u0016\u0003\u0001\u0000\u00c8\u0001\u0000\u0000",
                "\n",
                "BALSA/2\n",
                ""
            })
    void closesAConnectionWithTheWrongPreface(String words) throws IOException {
        try (var caller = new RawTcpConnection(transport.port())) {
            caller.say(words);

            assertThat(caller.awaitEnd()).isEmpty();
            assertThat(transport.statistics().connections().connectionsRejected()).isEqualTo(1);
        }
    }

    @Test
    void survivesGarbage() throws IOException {
        var random = new SplittableRandom(7);
        for (int i = 0; i < 100; i++) {
            var noise = new byte[random.nextInt(1, 4_000)];
            random.nextBytes(noise);
            try (var caller = i % 2 == 0 ? welcomed() : new RawTcpConnection(transport.port())) {
                caller.say(noise);
            } catch (SocketException _) {
                // The connection was closed before everything was sent, which is fine as well.
            }
        }

        try (var caller = welcomed()) {
            caller.send(HEARTBEAT);
            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
        }
    }

    private RawTcpConnection welcomed() throws IOException {
        var caller = new RawTcpConnection(transport.port());
        caller.open();
        caller.send(hello(TWO).build());
        caller.awaitPreface();
        assertThat(caller.awaitFrame().getHello().getFrom()).isEqualTo(ONE.value());
        return caller;
    }

    private static Frame.Builder hello(MemberId from) {
        return Frame.newBuilder()
                .setHello(
                        Hello.newBuilder()
                                .setProtocol(1)
                                .setOldestProtocol(1)
                                .setCluster(TcpNetwork.CLUSTER)
                                .setFrom(from.value())
                                .setTo(ONE.value())
                                .setTraffic(Wire.Traffic.LEADERSHIP));
    }
}
