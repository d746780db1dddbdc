package io.balsa.raft.grpc;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.SplittableRandom;

/// Checks connections to the peer port from processes that are not members.
@Timeout(120)
class NonMemberConnectionsIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);

    private final GrpcNetwork network = new GrpcNetwork(GrpcNetwork.TIMING);
    private final Mailbox mailboxOfOne = new Mailbox();
    private final Mailbox mailboxOfTwo = new Mailbox();
    private final SocketTransport two = network.open(TWO);
    private final Link link = network.open(ONE).join(GroupId.FIRST, mailboxOfOne);

    @BeforeEach
    void connect() {
        two.join(GroupId.FIRST, mailboxOfTwo);
        deliver(ExampleMessages.heartbeat(1));
        deliver(ExampleMessages.appended(1));
        mailboxOfOne.clear();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1\r\nHost: here\r\n\r\n",
                "\u0016\u0003\u0001\u0000\u00c8\u0001\u0000\u0000",
                "\n",
                "PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n"
            })
    void closesAConnectionWithoutAPreface(String words) throws IOException {
        expectClosed(words.getBytes(US_ASCII));

        assertThat(two.statistics().connections().connectionsRejected()).isEqualTo(1);
        expectUndisturbed();
    }

    @Test
    void closesConnectionsThatSendGarbage() throws IOException {
        var random = new SplittableRandom(7);
        for (int i = 0; i < 50; i++) {
            var noise = new byte[random.nextInt(1, 4_000)];
            random.nextBytes(noise);
            expectClosed(noise);
        }

        assertThat(two.statistics().connections().connectionsRejected()).isEqualTo(50);
        expectUndisturbed();
    }

    @Test
    void closesAConnectionThatSendsGarbageAfterThePreface() throws IOException {
        expectClosed("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\nand now something else".getBytes(US_ASCII));

        expectUndisturbed();
    }

    @Test
    void closesAnIdleConnection() throws IOException {
        expectClosed(new byte[0]);

        expectUndisturbed();
    }

    @Test
    void closesConnectionsBeyondItsLimit() throws IOException {
        var sockets = new Socket[GrpcNetwork.LIMITS.connectionsMax() + 1];
        for (int i = 0; i < sockets.length; i++) {
            sockets[i] = new Socket(InetAddress.getLoopbackAddress(), two.port());
        }

        until("turned away", () -> two.statistics().connections().connectionsRejected() > 0);
        expectUndisturbed();
        for (var socket : sockets) {
            socket.close();
        }
    }

    private void expectClosed(byte[] words) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), two.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(words);
            while (socket.getInputStream().read() >= 0) {
                // gRPC sends its own preface first.
            }
        } catch (SocketException _) {
            // The connection was closed before everything was read, which is fine as well.
        }
    }

    private void expectUndisturbed() {
        deliver(ExampleMessages.appended(2));
        assertThat(mailboxOfOne.unreachable()).isEmpty();
    }

    private void deliver(PeerMessage message) {
        until(
                message.toString(),
                () -> {
                    link.send(TWO, message);
                    return mailboxOfTwo.hasMessage(message);
                });
    }
}
