package io.balsa.raft.net;

import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The options of a transport.
///
/// @param limits its limits
/// @param timing its timeouts
/// @param credentials for mutual TLS: both sides of every connection must present a certificate
///   from a CA that the other side trusts, and the accepting member's must be valid for its host
///   name, unless their policy relaxes that. Null for plaintext. The caller closes them, after the
///   transport
/// @param secret a secret that all members share, with or without TLS; null for none. With neither
///   TLS nor a secret, anyone can impersonate a member
/// @param listenersAt where else the member at an address listens, or how. These are tried if it
///   cannot be reached like this member. One without TLS is dialled in plaintext, even by a member
///   that has TLS. It must not block
public record TransportOptions(
        TransportLimits limits,
        TransportTiming timing,
        @Nullable Credentials credentials,
        @Nullable SecretProofs secret,
        Function<PeerAddress, List<PeerListener>> listenersAt) {
    /// The defaults, without TLS.
    public static final TransportOptions DEFAULT =
            new TransportOptions(TransportLimits.DEFAULT, TransportTiming.DEFAULT, null);

    /// Options without a shared secret.
    public TransportOptions(
            TransportLimits limits, TransportTiming timing, @Nullable Credentials credentials) {
        this(limits, timing, credentials, null, address -> List.of());
    }

    /// Whether a connecting member must prove that it is one, by a certificate or the secret.
    public boolean authenticatesPeers() {
        return secret != null
                || (credentials != null && credentials.policy().verification().isMutual());
    }

    /// A copy with mutual TLS.
    public TransportOptions with(Credentials credentials) {
        return new TransportOptions(limits, timing, credentials, secret, listenersAt);
    }

    /// A copy with a shared secret.
    public TransportOptions with(SecretProofs secret) {
        return new TransportOptions(limits, timing, credentials, secret, listenersAt);
    }

    /// Limits for frames, queues and connections.
    ///
    /// @param frameBytesTarget the size at which a batch of messages is sent as a frame; a larger
    ///   message is sent alone
    /// @param frameBytesMax the maximum frame size, sent or received; must be the same on all
    ///   members and larger than any entry
    /// @param queuedMessagesMax the maximum number of messages queued for one member
    /// @param queuedBytesMax the maximum payload bytes queued for one member
    /// @param connectionsMax the maximum number of inbound connections
    public record TransportLimits(
            int frameBytesTarget,
            int frameBytesMax,
            int queuedMessagesMax,
            long queuedBytesMax,
            int connectionsMax) {

        public static final TransportLimits DEFAULT =
                new TransportLimits(256 << 10, 16 << 20, 16_384, 64L << 20, 256);

        private static final int FRAME_BYTES_LIMIT = 512 << 20;

        public TransportLimits {
            if (frameBytesTarget <= 0
                    || frameBytesMax < frameBytesTarget
                    || frameBytesMax > FRAME_BYTES_LIMIT
                    || queuedMessagesMax <= 0
                    || queuedBytesMax <= 0
                    || connectionsMax <= 0) {
                throw new IllegalArgumentException(
                        "limits must be positive, frameBytesTarget at most frameBytesMax,"
                                + " and frameBytesMax at most "
                                + FRAME_BYTES_LIMIT);
            }
        }

        /// The size of the largest command, which leaves room for the rest of its frame.
        public int commandBytesMax() {
            return frameBytesMax / 2;
        }
    }

    /// The timeouts of a transport, in nanoseconds.
    ///
    /// @param connectNanos the timeout for connecting to a member, including the handshake. With
    ///   TLS, the handshakes may take four times as long
    /// @param pingNanos the interval between pings to a connected member
    /// @param pingsMissedMax the number of ping intervals without a response after which a
    ///   connection is closed
    /// @param backoffMinNanos the initial reconnection backoff
    /// @param backoffMaxNanos the maximum reconnection backoff
    public record TransportTiming(
            long connectNanos,
            long pingNanos,
            int pingsMissedMax,
            long backoffMinNanos,
            long backoffMaxNanos) {

        public static final TransportTiming DEFAULT =
                new TransportTiming(millis(3_000), millis(500), 4, millis(50), millis(2_000));

        public TransportTiming {
            if (connectNanos <= 0
                    || pingNanos <= 0
                    || pingsMissedMax <= 0
                    || backoffMinNanos <= 0
                    || backoffMaxNanos < backoffMinNanos) {
                throw new IllegalArgumentException(
                        "durations must be positive, and the minimum backoff must not"
                                + " exceed the maximum");
            }
        }

        private static long millis(long millis) {
            return TimeUnit.MILLISECONDS.toNanos(millis);
        }
    }
}
