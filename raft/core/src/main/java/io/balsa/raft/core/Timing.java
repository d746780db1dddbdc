package io.balsa.raft.core;

/// A member's timeouts, in nanoseconds of a monotonic clock.
///
/// @param heartbeatNanos the heartbeat interval
/// @param electionMinNanos the minimum election timeout; also the time after which a leader without
///   a quorum steps down, and the duration of leader stickiness
/// @param electionMaxNanos the maximum election timeout; each timeout is randomized to avoid split
///   votes (§5.2)
public record Timing(long heartbeatNanos, long electionMinNanos, long electionMaxNanos) {
    public static final Timing DEFAULT = new Timing(100_000_000, 1_000_000_000, 2_000_000_000);

    public Timing {
        if (heartbeatNanos <= 0) {
            throw new IllegalArgumentException("the heartbeat interval must be positive");
        }
        if (electionMinNanos <= heartbeatNanos) {
            throw new IllegalArgumentException(
                    "the election timeout must be longer than the heartbeat interval");
        }
        if (electionMaxNanos <= electionMinNanos) {
            throw new IllegalArgumentException(
                    "the maximum election timeout must be longer than the minimum");
        }
    }
}
