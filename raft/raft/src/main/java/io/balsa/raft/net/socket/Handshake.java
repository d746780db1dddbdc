package io.balsa.raft.net.socket;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// Validates the handshake between two members. Both sides run the same checks.
///
/// @param address this member's peer address, as `host:port`; empty if unknown
/// @param loggedAddress its peer address according to its log; empty if unknown
/// @param clientAddress its client address; empty if unknown
/// @param secret the secret that both sides must know; null for none
record Handshake(
        Identity self,
        Supplier<String> address,
        Supplier<String> loggedAddress,
        Supplier<String> clientAddress,
        @Nullable SecretProofs secret) {
    /// The newest protocol version that this release speaks.
    static final int PROTOCOL = 1;

    /// The oldest one. Raise it only when no supported upgrade path has a member that needs it.
    static final int OLDEST_PROTOCOL = 1;

    private static final int ADDRESS_CHARACTERS_MAX = 300;
    static final String SECRET_REMEDY = "give all members the same shared secret";

    /// The first message on an outbound connection. Without a secret, also the response on an
    /// inbound one.
    Hello hello(MemberId to, TrafficKind traffic) {
        var hello = helloBuilder(to.value(), traffic.wire().getNumber());
        return secret == null ? hello.build() : hello.setNonce(SecretProofs.nonce()).build();
    }

    private Hello.Builder helloBuilder(long to, int traffic) {
        return Hello.newBuilder()
                .setProtocol(PROTOCOL)
                .setOldestProtocol(OLDEST_PROTOCOL)
                .setCluster(self.cluster())
                .setFrom(self.member().value())
                .setTo(to)
                .setTrafficValue(traffic)
                .setAddress(address.get())
                .setLoggedAddress(loggedAddress.get())
                .setClientAddress(clientAddress.get());
    }

    /// The response to `hello` if a secret is required: this member's proof, and `nonce`, which the
    /// caller must use in its own proof.
    Hello challenge(Hello hello, ByteString nonce) {
        return helloBuilder(hello.getFrom(), hello.getTrafficValue())
                .setNonce(nonce)
                .addAllProofs(requireNonNull(secret).respond(hello, nonce))
                .build();
    }

    /// The `hello` that the caller sends from now on, with its proof; null if `response` shows that
    /// the other side does not know the secret.
    @Nullable Hello confirmed(Hello hello, Hello response) {
        if (secret == null) {
            return hello;
        }
        var proof = secret.confirm(hello, response);
        return proof == null ? null : hello.toBuilder().addProofs(proof).build();
    }

    /// The error for a member without a valid proof.
    String wrongSecret(long from) {
        return "member %d does not know the shared secret of %s: %s"
                .formatted(from, self, SECRET_REMEDY);
    }

    /// Why the sender of `hello` is rejected, worded for the operators of both sides; null if it is
    /// accepted.
    ///
    /// @param dialled the member that this side dialled; null on an inbound connection
    @Nullable String rejectionReason(Hello hello, @Nullable MemberId dialled) {
        var mismatch = protocolMismatch(hello);
        if (mismatch != null) {
            return mismatch;
        }
        if (hello.getFrom() <= 0) {
            return "a member id must be positive, got " + hello.getFrom();
        }
        var from = MemberId.of(hello.getFrom());
        if (hello.getCluster() != self.cluster()) {
            return ("%s does not belong to the cluster of %s: compare the cluster names and initial"
                            + " members in both configurations")
                    .formatted(new Identity(hello.getCluster(), from), self);
        }
        if (dialled != null && !from.equals(dialled)) {
            return ("expected member %s at this address, but found member %s: check"
                            + " the peer addresses")
                    .formatted(dialled, from);
        }
        if (from.equals(self.member())) {
            return ("both sides of the connection claim to be member %s: give each"
                            + " member a unique id")
                    .formatted(from);
        }
        if (hello.getTo() != self.member().value()) {
            return ("member %s dialled member %d, but member %s is at this address:"
                            + " check the peer addresses")
                    .formatted(from, hello.getTo(), self.member());
        }
        return isAddress(hello.getAddress()) && isAddress(hello.getLoggedAddress())
                ? secretMismatch(hello, from)
                : "member %s advertises an address that is not host:port: check its address"
                        .formatted(from);
    }

    /// Why a process that is not a member may not send a request; null if it may, once it has
    /// proven that it knows the secret.
    @Nullable String requestRejectionReason(Hello hello) {
        if ((secret != null) != SecretProofs.isNonce(hello.getNonce())) {
            return "only one side has a shared secret: " + SECRET_REMEDY;
        }
        return protocolMismatch(hello);
    }

    private @Nullable String protocolMismatch(Hello hello) {
        if (hello.getProtocol() >= OLDEST_PROTOCOL && hello.getOldestProtocol() <= PROTOCOL) {
            return null;
        }
        return ("protocol version %d was offered, but %s speaks version %d: run"
                        + " compatible versions of Balsa, and upgrade one release at a time")
                .formatted(hello.getProtocol(), self, PROTOCOL);
    }

    private @Nullable String secretMismatch(Hello hello, MemberId from) {
        if ((secret != null) != SecretProofs.isNonce(hello.getNonce())) {
            var without = secret == null ? self.member() : from;
            return "member %s has no shared secret, and member %s has one: %s"
                    .formatted(without, secret == null ? from : self.member(), SECRET_REMEDY);
        }
        return null;
    }

    static boolean isAddress(String text) {
        if (text.isEmpty()) {
            return true; // The sender does not know its address.
        }
        try {
            return text.length() <= ADDRESS_CHARACTERS_MAX && PeerAddress.parse(text).port() > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
