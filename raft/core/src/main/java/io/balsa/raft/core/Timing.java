package io.balsa.raft.core;

/// The intervals of a member, in nanoseconds of a monotonic clock.
///
/// @param heartbeatNanos the time between heartbeats
/// @param electionMinNanos the shortest time without a leader after which a member campaigns; also
///   the time after which a leader without a quorum steps down, and for which voters stay loyal
/// @param electionMaxNanos the longest such time; each wait is random, so that few members campaign
///   at once (§5.2)
public record Timing(long heartbeatNanos, long electionMinNanos, long electionMaxNanos) {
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
                    "the longest election timeout must be longer than the shortest");
        }
    }
}
