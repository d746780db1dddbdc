package io.balsa.raft.transport.socket;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// Decides whether two members belong together. Both sides check the same.
///
/// @param address the address of this member for other members, as `host:port`; empty if unknown
/// @param clientAddress its address for clients; empty if unknown
/// @param applicationVersion what the application of this member understands
/// @param secret the secret that both sides must know; null for none
record Handshake(
        Identity self,
        Supplier<String> address,
        Supplier<String> clientAddress,
        int applicationVersion,
        @Nullable SharedSecret secret) {
    /// The newest version that this program speaks.
    static final int PROTOCOL = 1;

    /// The oldest one. Raise it only when no group can still have a member without a newer one.
    static final int OLDEST_PROTOCOL = 1;

    private static final int ADDRESS_CHARACTERS_MAX = 300;
    private static final String SECRET_REMEDY = "give all members the same shared secret";

    /// The first message to a member that this one calls. Without a secret, also the answer to a
    /// caller.
    Hello hello(MemberId to, TrafficKind traffic) {
        var hello = greeting(to.value(), traffic.wire().getNumber());
        return secret == null ? hello.build() : hello.setNonce(SharedSecret.nonce()).build();
    }

    private Hello.Builder greeting(long to, int traffic) {
        return Hello.newBuilder()
                .setProtocol(PROTOCOL)
                .setOldestProtocol(OLDEST_PROTOCOL)
                .setApplicationVersion(applicationVersion)
                .setCluster(self.cluster())
                .setFrom(self.member().value())
                .setTo(to)
                .setTrafficValue(traffic)
                .setAddress(address.get())
                .setClientAddress(clientAddress.get());
    }

    /// The answer to `hello` if a secret is needed: the proof that this member knows it, and
    /// `nonce`, which the caller must use in its own proof.
    Hello challenge(Hello hello, ByteString nonce) {
        return greeting(hello.getFrom(), hello.getTrafficValue())
                .setNonce(nonce)
                .addAllProofs(requireNonNull(secret).answer(hello, nonce))
                .build();
    }

    /// The greeting of the caller, who first sent `hello`, from now on; null if `answer` shows that
    /// the other side does not know the secret.
    @Nullable Hello confirmed(Hello hello, Hello answer) {
        if (secret == null) {
            return hello;
        }
        var proof = secret.confirm(hello, answer);
        return proof == null ? null : hello.toBuilder().addProofs(proof).build();
    }

    /// The message for a member without a valid proof.
    String wrongSecret(long from) {
        return "member %d does not know the shared secret of %s: %s"
                .formatted(from, self, SECRET_REMEDY);
    }

    /// Why the sender of `hello` is refused, as sentences for both operators; null if it is
    /// accepted.
    ///
    /// @param dialled the member that this side called; null if this side was called
    @Nullable String objection(Hello hello, @Nullable MemberId dialled) {
        var newest = hello.getProtocol();
        var oldest = hello.getOldestProtocol();
        if (newest < OLDEST_PROTOCOL || oldest > PROTOCOL) {
            return ("protocol version %d was offered, %s speaks version %d: install versions of"
                            + " Balsa that follow each other")
                    .formatted(newest, self, PROTOCOL);
        }
        if (hello.getFrom() <= 0) {
            return "a member id is positive, not " + hello.getFrom();
        }
        var from = MemberId.of(hello.getFrom());
        if (hello.getCluster() != self.cluster()) {
            return ("%s does not belong to the cluster of %s: compare the cluster names and initial"
                            + " members in both configurations")
                    .formatted(new Identity(hello.getCluster(), from), self);
        }
        if (dialled != null && !from.equals(dialled)) {
            return ("member %s was expected at this address, member %s is there: "
                            + "check the peer addresses")
                    .formatted(dialled, from);
        }
        if (from.equals(self.member())) {
            return ("member %s is the one asked, and another one uses its id: "
                            + "give each member an id of its own")
                    .formatted(from);
        }
        if (hello.getTo() != self.member().value()) {
            return ("member %s wants member %d, but member %s is at this address: "
                            + "check the peer addresses")
                    .formatted(from, hello.getTo(), self.member());
        }
        return isAddress(hello.getAddress())
                ? objectionToSecret(hello, from)
                : "member %s does not say as host:port where it is: check its address"
                        .formatted(from);
    }

    private @Nullable String objectionToSecret(Hello hello, MemberId from) {
        if ((secret != null) != SharedSecret.isNonce(hello.getNonce())) {
            var without = secret == null ? self.member() : from;
            return "member %s has no shared secret, and member %s has one: %s"
                    .formatted(without, secret == null ? from : self.member(), SECRET_REMEDY);
        }
        return null;
    }

    private static boolean isAddress(String text) {
        if (text.isEmpty()) {
            return true; // It does not know.
        }
        try {
            return text.length() <= ADDRESS_CHARACTERS_MAX && PeerAddress.parse(text).port() > 0;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
