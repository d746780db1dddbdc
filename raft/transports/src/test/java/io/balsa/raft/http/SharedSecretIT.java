package io.balsa.raft.http;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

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

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.Map;

/// Checks members with a shared secret, for each protocol.
@Timeout(120)
class SharedSecretIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final String OLD = "0123456789abcdef";
    private static final String NEW = "fedcba9876543210";

    @RegisterExtension private final CapturedLog lines = new CapturedLog(SocketTransport.class);

    private final Mailbox mailbox = new Mailbox();

    @ParameterizedTest
    @EnumSource
    void acceptsAMemberWithTheSecret(TransportKind carrier) throws IOException {
        expectDelivered(
                carrier,
                new SecretProofs(SharedSecret.of(OLD)),
                new SecretProofs(SharedSecret.of(OLD)));
    }

    @ParameterizedTest
    @EnumSource
    void acceptsBothSecretsDuringRotation(TransportKind carrier) throws IOException {
        expectDelivered(
                carrier,
                new SecretProofs(SharedSecret.of(OLD)),
                new SecretProofs(SharedSecret.of(NEW, OLD)));
        expectDelivered(
                carrier,
                new SecretProofs(SharedSecret.of(OLD, NEW)),
                new SecretProofs(SharedSecret.of(NEW)));
    }

    @ParameterizedTest
    @EnumSource
    void rejectsAMemberWithAnotherSecret(TransportKind carrier) throws IOException {
        expectRejected(
                carrier,
                new SecretProofs(SharedSecret.of(OLD)),
                new SecretProofs(SharedSecret.of(NEW)));

        lines.await("member 2 does not know the shared secret of member 1", "give all members");
    }

    @ParameterizedTest
    @EnumSource
    void rejectsAMemberWithoutASecretAndBothLogIt(TransportKind carrier) throws IOException {
        expectRejected(carrier, null, new SecretProofs(SharedSecret.of(NEW)));

        lines.await("member 2 at", "member 1 has no shared secret, and member 2 has one");
        lines.await("was rejected", "member 1 has no shared secret, and member 2 has one");
    }

    @ParameterizedTest
    @EnumSource
    void distrustsAMemberThatRequiresNoSecret(TransportKind carrier) throws IOException {
        expectRejected(carrier, new SecretProofs(SharedSecret.of(OLD)), null);

        lines.await("member 2 at", "member 2 has no shared secret, and member 1 has one");
    }

    private void expectDelivered(TransportKind carrier, SecretProofs ofOne, SecretProofs ofTwo)
            throws IOException {
        try (var two = open(carrier, TWO, Map.of(), ofTwo);
                var one = open(carrier, ONE, Map.of(TWO, at(two)), ofOne)) {
            mailbox.clear();
            two.join(GroupId.FIRST, mailbox);
            var link = one.join(GroupId.FIRST, new Mailbox());

            until(
                    "heartbeat",
                    () -> {
                        link.send(TWO, ExampleMessages.heartbeat(5));
                        return mailbox.hasMessage(ExampleMessages.heartbeat(5));
                    });
            assertThat(two.statistics().connections().handshakesRejected()).isZero();
        }
    }

    private void expectRejected(
            TransportKind carrier, @Nullable SecretProofs ofOne, @Nullable SecretProofs ofTwo)
            throws IOException {
        try (var two = open(carrier, TWO, Map.of(), ofTwo)) {
            two.join(GroupId.FIRST, mailbox);
            try (var one = open(carrier, ONE, Map.of(TWO, at(two)), ofOne)) {
                var unreachable = new Mailbox();
                var link = one.join(GroupId.FIRST, unreachable);
                until(
                        "unreachable",
                        () -> {
                            link.send(TWO, ExampleMessages.heartbeat(5));
                            return unreachable.unreachable().contains(TWO);
                        });
            }
        }
        assertThat(mailbox.mail()).isEmpty();
    }

    private static PeerAddress at(SocketTransport transport) {
        return new PeerAddress("127.0.0.1", transport.port());
    }

    private static SocketTransport open(
            TransportKind carrier,
            MemberId member,
            Map<MemberId, PeerAddress> others,
            @Nullable SecretProofs secret)
            throws IOException {
        var options = TransportOptions.DEFAULT;
        return carrier.open(
                new Identity(1, member), others, secret == null ? options : options.with(secret));
    }
}
