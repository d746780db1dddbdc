package io.balsa.raft.transport;

import java.util.concurrent.TimeUnit;

/// The timeouts of a transport, in nanoseconds.
///
/// @param connectNanos the time for connecting to a member, until it has identified itself
/// @param pingNanos the time between two pings to a connected member
/// @param pingsMissedMax after this many unanswered pings, a connection is closed
/// @param backoffMinNanos the wait before connecting to a member again for the first time
/// @param backoffMaxNanos the wait before connecting to it again after many failures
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
                    "times are positive, and the shortest back-off is at most the longest");
        }
    }

    private static long millis(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
