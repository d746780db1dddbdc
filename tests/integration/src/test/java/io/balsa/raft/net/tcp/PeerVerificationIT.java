package io.balsa.raft.net.tcp;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketClient;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.balsa.tls.TlsPolicy;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.netty.pkitesting.CertificateBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;

/// Which members get through at each level of verification.
class PeerVerificationIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);

    @TempDir private Path directory;

    @Test
    void namesTheCallerOfARequestByItsCertificateAndAddress() throws Exception {
        var own = selfSigned("two", "127.0.0.1");
        var files = new TlsFiles(own, own.certificate());
        var options = TransportOptions.DEFAULT.with(Credentials.loadOnce(files));
        var listener = new PeerListener(PeerAddress.parse("127.0.0.1:0"), false, true);

        try (var two = open(TWO, files, Map.of());
                var client = new SocketClient(new TcpProtocol(), listener, options)) {
            two.serve((_, caller) -> completedFuture(UTF_8.encode(caller)));
            var response = client.call(new PeerAddress("127.0.0.1", two.port()), copyFromUtf8("a"));

            assertThat(response.join().toStringUtf8()).startsWith("CN=two at 127.0.0.1:");
        }
    }

    /// @param host what the connecting member's certificate names; null if it has none
    @ParameterizedTest
    @CsvSource({
        "ADDRESS, localhost, true",
        "ADDRESS, 192.0.2.1, false",
        "MUTUAL,  192.0.2.1, true",
        "MUTUAL,           , false",
        "SERVER,           , true",
    })
    void admitsAMember(Verification verification, @Nullable String host, boolean isAdmitted)
            throws Exception {
        var policy = new TlsPolicy(Protocols.DEFAULT, AllowedNames.ANY, verification, true);
        var own = selfSigned("two", "127.0.0.1");
        var shown = host == null ? null : selfSigned("one", host);
        var trusted = shown == null ? own.certificate() : shown.certificate();
        var mailbox = new Mailbox();
        var message = ExampleMessages.appended(1);

        try (var two = open(TWO, new TlsFiles(own, trusted).with(policy), Map.of());
                var one =
                        open(
                                ONE,
                                new TlsFiles(shown, own.certificate()),
                                Map.of(TWO, new PeerAddress("127.0.0.1", two.port())))) {
            two.join(GroupId.FIRST, mailbox);
            var link = one.join(GroupId.FIRST, new Mailbox());
            until(
                    "the member is admitted or rejected",
                    () -> {
                        link.send(TWO, message);
                        return mailbox.hasMessage(message)
                                || two.statistics().connections().connectionsRejected() > 3;
                    });
        }

        assertThat(mailbox.hasMessage(message)).isEqualTo(isAdmitted);
    }

    @Test
    void admitsPlaintextOnlyWhileAMemberIsListedWithIt() throws Exception {
        var own = selfSigned("two", "127.0.0.1");
        var credentials = Credentials.loadOnce(new TlsFiles(own, own.certificate()));
        var timing = TcpNetwork.timing(250, 8);
        var isListed = new AtomicBoolean();
        var secure =
                new TransportOptions(
                        TcpNetwork.LIMITS,
                        timing,
                        credentials,
                        null,
                        address ->
                                isListed.get()
                                        ? List.of(new PeerListener(address, false, false))
                                        : List.of());
        var ofOne = new Mailbox();
        var ofTwo = new Mailbox();

        try (var one = open(ONE, new TransportOptions(TcpNetwork.LIMITS, timing, null), Map.of());
                var two =
                        open(TWO, secure, Map.of(ONE, new PeerAddress("127.0.0.1", one.port())))) {
            one.updateAddresses(Map.of(TWO, new PeerAddress("127.0.0.1", two.port())));
            var toTwo = one.join(GroupId.FIRST, ofOne);
            var toOne = two.join(GroupId.FIRST, ofTwo);
            LongPredicate crosses =
                    number -> {
                        var message = ExampleMessages.appended(number);
                        toTwo.send(TWO, message);
                        toOne.send(ONE, message);
                        return ofOne.hasMessage(message) && ofTwo.hasMessage(message);
                    };
            IntConsumer expectRejections =
                    number -> {
                        var before = two.statistics().connections().connectionsRejected();
                        // Three connections, one for each kind of traffic, twice.
                        until(
                                "plaintext is rejected",
                                () ->
                                        two.statistics().connections().connectionsRejected()
                                                > before + 6);
                        var again = two.statistics().connections().connectionsRejected();
                        until(
                                "it still is",
                                () ->
                                        crosses.test(number)
                                                || two.statistics()
                                                                .connections()
                                                                .connectionsRejected()
                                                        > again + 6);
                        assertThat(ofOne.hasMessage(ExampleMessages.appended(number))).isFalse();
                        assertThat(ofTwo.hasMessage(ExampleMessages.appended(number))).isFalse();
                    };
            expectRejections.accept(1);

            isListed.set(true);
            until("both receive", () -> crosses.test(2));

            isListed.set(false);
            expectRejections.accept(3);
        }
    }

    private CertificateAndKey selfSigned(String name, String host) throws Exception {
        var builder =
                new CertificateBuilder().subject("CN=" + name).setIsCertificateAuthority(true);
        var issued =
                (host.equals("localhost")
                                ? builder.addSanDnsName(host)
                                : builder.addSanIpAddress(host))
                        .buildSelfSigned();
        var file = directory.resolve(name);
        Files.writeString(file, issued.getCertificatePEM() + issued.getPrivateKeyPEM());
        return new CertificateAndKey(file, file);
    }

    private static SocketTransport open(
            MemberId member, TlsFiles files, Map<MemberId, PeerAddress> others) throws Exception {
        var credentials = Credentials.loadOnce(files);
        return open(
                member,
                new TransportOptions(TcpNetwork.LIMITS, TcpNetwork.timing(250, 8), credentials),
                others);
    }

    private static SocketTransport open(
            MemberId member, TransportOptions options, Map<MemberId, PeerAddress> others)
            throws Exception {
        return SocketTransport.open(
                new TcpProtocol(),
                new Identity(TcpNetwork.CLUSTER, member),
                PeerAddress.parse("127.0.0.1:0"),
                others,
                options);
    }
}
