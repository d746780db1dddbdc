package io.balsa.raft.grpc;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.transport.v1.Wire.Envelope;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Heartbeat;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.grpc.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.Map;

/// Checks which handshakes are rejected, and what both sides report.
@Timeout(120)
class HandshakeRejectionIT {
    private static final long CLUSTER = 0xC0FFEE;
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final MemberId THREE = MemberId.of(3);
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

    private final GrpcNetwork network = new GrpcNetwork(GrpcNetwork.TIMING);
    private final Mailbox mailbox = new Mailbox();
    private final SocketTransport transport = network.open(new Identity(CLUSTER, ONE), Map.of());

    @BeforeEach
    void join() {
        transport.join(GroupId.FIRST, mailbox);
    }

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    @Test
    void acceptsAMemberAfterTheHandshake() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().build());
            caller.send(HEARTBEAT);

            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
            until("welcome", () -> caller.responses.size() == 1);
        }
    }

    @Test
    void rejectsAnotherCluster() {
        expectRejection(
                helloOfTwo().setCluster(CLUSTER + 1),
                "member 2 of cluster 0000000000c0ffef",
                "member 1 of cluster 0000000000c0ffee",
                "compare the cluster names and initial members");
    }

    @Test
    void rejectsAHandshakeForAnotherMember() {
        expectRejection(
                helloOfTwo().setTo(3),
                "member 2 dialled member 3, but member 1 is at this address",
                "check the peer addresses");
    }

    @Test
    void rejectsAPeerWithTheSameId() {
        expectRejection(helloOfTwo().setFrom(1), "member 1", "give each member a unique id");
    }

    @Test
    void rejectsAProtocolThatItDoesNotKnow() {
        expectRejection(
                helloOfTwo().setProtocol(2).setOldestProtocol(2),
                "version 2",
                "version 1",
                "upgrade one release at a time");
    }

    /// Version 2 is made up. Without this, rolling upgrades would be impossible.
    @Test
    void acceptsANewerMemberThatStillSpeaksItsProtocol() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().setProtocol(2).setOldestProtocol(1).build());
            caller.send(HEARTBEAT);

            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
        }
    }

    @Test
    void rejectsAPeerWithoutAnId() {
        expectRejection(helloOfTwo().setFrom(0), "a member id must be positive");
    }

    @Test
    void rejectsMessagesBeforeTheHandshake() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(HEARTBEAT);

            assertThat(caller.awaitEnd().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
            assertThat(mailbox.mail()).isEmpty();
        }
    }

    @Test
    void rejectsAKindOfTrafficThatItDoesNotKnow() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().setTrafficValue(77).build());

            assertThat(caller.awaitEnd().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
    }

    @Test
    void closesAConnectionThatSendsALargeFrameBeforeTheHandshake() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(new byte[GrpcNetwork.LIMITS.frameBytesMax()]);

            assertThat(caller.awaitEnd().isOk()).isFalse();
            assertThat(transport.statistics().connections().connectionsRejected()).isOne();
            assertThat(transport.statistics().received().framesRejected()).isZero();
        }
    }

    @Test
    void rejectsAFrameLargerThanItsLimit() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().build());
            caller.send(new byte[GrpcNetwork.LIMITS.frameBytesMax() + 1]);

            var end = caller.awaitEnd();
            assertThat(end.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(end.getDescription())
                    .contains("a frame of 1048577 bytes, but the limit is 1048576");
        }
    }

    @Test
    void stopsTheStreamOfAFrameFarBeyondItsLimit() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().build());
            caller.send(new byte[3 * GrpcNetwork.LIMITS.frameBytesMax()]);

            assertThat(caller.awaitEnd().isOk()).isFalse();
        }
    }

    @Test
    void rejectsAMalformedFrame() {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(helloOfTwo().build());
            caller.send(Frame.newBuilder().addEnvelopes(Envelope.newBuilder()).build());
            caller.send(HEARTBEAT);

            var end = caller.awaitEnd();
            assertThat(end.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(end.getDescription()).contains("no known message");
            assertThat(transport.statistics().received().framesRejected()).isEqualTo(1);
            assertThat(mailbox.mail()).isEmpty();
        }
    }

    @Test
    void stopsTheOldStreamWhenAMemberOpensANewOne() {
        try (var old = new RawGrpcCall(transport.port());
                var young = new RawGrpcCall(transport.port())) {
            old.send(helloOfTwo().build());
            until("welcome", () -> !old.responses.isEmpty());
            young.send(helloOfTwo().build());

            assertThat(old.awaitEnd().getCode()).isEqualTo(Status.Code.ABORTED);
            young.send(HEARTBEAT);
            until("heartbeat", () -> mailbox.hasMessage(ExampleMessages.heartbeat(5)));
        }
    }

    @Test
    void doesNotTalkToAnotherMemberAtAnAddress() {
        var three = network.open(new Identity(CLUSTER, THREE), Map.of());
        three.join(GroupId.FIRST, new Mailbox());
        var addressOfThree = new PeerAddress("127.0.0.1", three.port());

        transport.updateAddresses(Map.of(TWO, addressOfThree));

        until("unreachable", () -> mailbox.unreachable().contains(TWO));
        until("counted", () -> three.statistics().connections().handshakesRejected() > 0);
        assertThat(three.statistics().received().messages()).isZero();
    }

    private void expectRejection(Hello.Builder hello, String... why) {
        try (var caller = new RawGrpcCall(transport.port())) {
            caller.send(hello.build());
            caller.send(HEARTBEAT);

            var end = caller.awaitEnd();
            assertThat(end.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
            assertThat(end.getDescription()).contains(why);
            assertThat(caller.responses).isEmpty();
            assertThat(mailbox.mail()).isEmpty();
            assertThat(transport.statistics().connections().handshakesRejected()).isEqualTo(1);
        }
    }

    private static Hello.Builder helloOfTwo() {
        return RawGrpcCall.hello(new Identity(CLUSTER, TWO), ONE);
    }
}
