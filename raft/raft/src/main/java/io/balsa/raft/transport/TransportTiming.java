package io.balsa.raft.transport;

import java.util.concurrent.TimeUnit;

/// The timeouts of a transport, in nanoseconds.
///
/// @param connectNanos the timeout for connecting to a member, including the handshake. With TLS,
///   the handshakes may take four times as long
/// @param pingNanos the interval between pings to a connected member
/// @param pingsMissedMax the number of ping intervals without a response after which a connection
///   is closed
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
