package io.balsa.raft.grpc;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;

/// Checks connections without the right certificate to a member that uses TLS.
@Timeout(120)
class GrpcTlsIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);

    private final TestCredentials credentials = new TestCredentials();

    /// Makes no second attempt beside a slow handshake: the one that loses would count as rejected.
    private final GrpcNetwork network =
            new GrpcNetwork(GrpcNetwork.timing(250, 1_000), credentials);

    private final Mailbox mailboxOfOne = new Mailbox();
    private final Mailbox mailboxOfTwo = new Mailbox();
    private final SocketTransport two = network.open(TWO);

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    @Test
    void acceptsMessagesFromAnAuthenticatedMember() {
        two.join(GroupId.FIRST, mailboxOfTwo);
        var link = network.open(ONE).join(GroupId.FIRST, mailboxOfOne);

        deliver(link, ExampleMessages.appended(1));
        assertThat(two.statistics().connections().connectionsRejected()).isZero();
    }

    @Test
    void rejectsAMemberWithAnUntrustedCertificate() {
        expectRejected(credentials.of("outsider", TestAuthority.named("outsiders")));
    }

    @Test
    void rejectsAMemberWithoutACertificate() {
        expectRejected(credentials.of("nobody", null));
    }

    @Test
    void rejectsAPlaintextMember() {
        expectRejected(null);
    }

    @Test
    void rejectsAPlaintextClient() throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), two.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
            while (socket.getInputStream().read() >= 0) {
                // This may be a TLS alert.
            }
        } catch (SocketException _) {
            // The connection was closed before everything was read, which is fine as well.
        }

        assertThat(two.statistics().connections().connectionsRejected()).isEqualTo(1);
    }

    private void expectRejected(@Nullable Credentials shown) {
        two.join(GroupId.FIRST, mailboxOfTwo);
        var identity = GrpcNetwork.identity(ONE);
        var one = network.open(identity, network.addresses(ONE), shown);
        var link = one.join(GroupId.FIRST, mailboxOfOne);

        until(
                "each side knows that it does not reach the other",
                () -> {
                    link.send(TWO, ExampleMessages.appended(1));
                    return mailboxOfOne.unreachable().contains(TWO)
                            && two.statistics().connections().connectionsRejected() > 1;
                });
        assertThat(mailboxOfTwo.hasMessage(ExampleMessages.appended(1))).isFalse();
    }

    private void deliver(Link link, PeerMessage message) {
        until(
                message.toString(),
                () -> {
                    link.send(TWO, message);
                    return mailboxOfTwo.hasMessage(message);
                });
    }
}
