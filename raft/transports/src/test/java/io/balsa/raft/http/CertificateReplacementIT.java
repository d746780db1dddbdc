package io.balsa.raft.http;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.LoopbackNetwork;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Checks, for each protocol, that certificates can be replaced while members run.
@Timeout(60)
class CertificateReplacementIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final Duration PAUSE = Duration.ofMillis(5);

    @RegisterExtension private final CapturedLog lines = new CapturedLog(Credentials.class);

    @TempDir private Path directory = Path.of("");

    private final TestAuthority former = TestAuthority.named("former");
    private final TestAuthority latter = TestAuthority.named("latter");
    private final Map<MemberId, Credentials> credentials = new HashMap<>();
    private final Mailbox mailboxOfOne = new Mailbox();
    private final Mailbox mailboxOfTwo = new Mailbox();
    private TransportKind carrier = TransportKind.GRPC;
    private @Nullable SocketTransport two;
    private final LoopbackNetwork<SocketTransport> network =
            new LoopbackNetwork<>(this::open, SocketTransport::port);

    @AfterEach
    void close() throws IOException {
        network.close();
        credentials.values().forEach(Credentials::close);
    }

    /// One authority replaces another. Members with certificates of different ones do not trust
    /// each other.
    @ParameterizedTest
    @EnumSource
    void areUsedForNewConnections(TransportKind chosen) throws Exception {
        var link = connect(chosen);

        replace(TWO, latter);
        network.cut(ONE, TWO);
        awaitUnreachable(link);
        network.heal(ONE, TWO);
        sendUntil("turned away", link, 0, () -> rejectedCount() > 0);
        assertThat(mailboxOfTwo.hasMessage(ExampleMessages.appended(0))).isFalse();

        replace(ONE, latter);
        deliver(link, 3);
    }

    @ParameterizedTest
    @EnumSource
    void leaveOpenConnectionsAlone(TransportKind chosen) throws Exception {
        var link = connect(chosen);

        replace(TWO, latter);

        deliver(link, 2);
    }

    @ParameterizedTest
    @EnumSource
    void areNotUsedWhenInvalidAndThatIsLoggedOnce(TransportKind chosen) throws Exception {
        var link = connect(chosen);

        var broken = Files.writeString(directory.resolve("broken.pem"), "hello");
        Files.move(broken, directory.resolve("2.pem"), ATOMIC_MOVE, REPLACE_EXISTING);
        var told = new String[] {"2.pem contains no PEM certificate", "keeping the old ones"};
        lines.await(told);
        network.cut(ONE, TWO);
        awaitUnreachable(link);
        network.heal(ONE, TWO);
        deliver(link, 2);

        assertThat(lines.with(told)).hasSize(1);
    }

    /// Waits until message 1 has arrived.
    private Link connect(TransportKind chosen) {
        carrier = chosen;
        var link = network.open(ONE).join(GroupId.FIRST, mailboxOfOne);
        two = network.open(TWO);
        two.join(GroupId.FIRST, mailboxOfTwo);
        deliver(link, 1);
        mailboxOfOne.clear();
        mailboxOfTwo.clear();
        return link;
    }

    private long rejectedCount() {
        return requireNonNull(two).statistics().connections().connectionsRejected();
    }

    private void deliver(Link link, long stamp) {
        var message = ExampleMessages.appended(stamp);
        sendUntil("message " + stamp, link, stamp, () -> mailboxOfTwo.hasMessage(message));
    }

    /// Messages that are sent during the wait have the number 0.
    private void awaitUnreachable(Link link) {
        sendUntil("unreachable", link, 0, () -> mailboxOfOne.unreachable().contains(TWO));
    }

    private static void sendUntil(String what, Link link, long stamp, BooleanSupplier condition) {
        until(
                what,
                () -> {
                    link.send(TWO, ExampleMessages.appended(stamp));
                    return condition.getAsBoolean();
                });
    }

    /// Gives `member` a certificate of `authority`, which becomes the only authority that it
    /// trusts, and waits until the member uses it.
    private void replace(MemberId member, TestAuthority authority) throws IOException {
        var held = requireNonNull(credentials.get(member));
        var used = held.context();
        write(member, authority);
        until("new files are used", () -> !held.context().equals(used));
    }

    private TlsFiles write(MemberId member, TestAuthority authority) throws IOException {
        var trusted = authority.write(directory.resolve(member + "-ca.pem"));
        var issued = authority.issue("member").write(directory, member.toString());
        return new TlsFiles(
                new TlsFiles.CertificateAndKey(issued.certificate(), issued.key()), trusted);
    }

    private SocketTransport open(
            MemberId member, boolean isUntrusted, Map<MemberId, String> addresses)
            throws IOException {
        var others = new HashMap<MemberId, PeerAddress>();
        addresses.forEach((other, address) -> others.put(other, PeerAddress.parse(address)));
        var identity = new Identity(isUntrusted ? 2 : 1, member);
        var options =
                new TransportOptions(
                        HttpNetwork.LIMITS, HttpNetwork.timing(250, 1_000), opened(member));
        return carrier.open(identity, others, options);
    }

    private Credentials opened(MemberId member) throws IOException {
        try {
            var files = write(member, former);
            var opened = Credentials.open("member " + member, files, PAUSE);
            credentials.put(member, opened);
            return opened;
        } catch (TlsException broken) {
            throw new IOException(broken);
        }
    }
}
