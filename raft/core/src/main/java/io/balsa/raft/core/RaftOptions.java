package io.balsa.raft.core;

/// Options where the protocol leaves a choice.
///
/// @param priority from 0 to 100: members with a higher priority are preferred as leader. With less
///   than 100, a member waits up to one [Timing#electionMaxNanos()] longer before it campaigns;
///   with 0, it never campaigns by itself
/// @param clockDriftMax the largest difference in speed between two members' clocks, as a fraction:
///   0.01 for 1 %. Lease reads rely on it, and must be on for all members or for none. A negative
///   value turns them off: such reads are then confirmed by a quorum
/// @param retention how much of the log is kept after a snapshot
/// @param promotionLagEntriesMax how many entries a learner may be behind when it becomes a voter
///   automatically
public record RaftOptions(
        int priority, double clockDriftMax, Retention retention, long promotionLagEntriesMax) {
    /// Turns lease reads off.
    public static final double NO_LEASE = -1;

    public static final RaftOptions DEFAULT =
            new RaftOptions(100, NO_LEASE, Retention.DEFAULT, 1_000);

    public RaftOptions {
        if (priority < 0 || priority > 100) {
            throw new IllegalArgumentException(
                    "a priority is from 0 to 100, not %d".formatted(priority));
        }
        if (!(clockDriftMax < 1)) {
            throw new IllegalArgumentException(
                    "a clock drift of %s leaves no lease; it must be below 1"
                            .formatted(clockDriftMax));
        }
        if (promotionLagEntriesMax < 0) {
            throw new IllegalArgumentException("a lag of entries is not negative");
        }
    }

    /// The same with another priority, from 0 to 100.
    public RaftOptions withPriority(int priority) {
        return new RaftOptions(priority, clockDriftMax, retention, promotionLagEntriesMax);
    }

    /// The same with lease reads. Turn them on for all members or for none.
    ///
    /// @param clockDriftMax such as 0.01, if the clocks of any two members differ in speed by less
    ///   than 1 %
    public RaftOptions withLeaseReads(double clockDriftMax) {
        return new RaftOptions(priority, clockDriftMax, retention, promotionLagEntriesMax);
    }

    /// The same with another part of the log that is kept after a snapshot.
    public RaftOptions withRetention(long entriesMax, long bytesMax) {
        var kept = new Retention(entriesMax, bytesMax);
        return new RaftOptions(priority, clockDriftMax, kept, promotionLagEntriesMax);
    }

    /// May a lease confirm reads?
    public boolean hasLease() {
        return clockDriftMax >= 0;
    }

    /// The end of the log that is kept although a snapshot contains it, so that a follower that is
    /// slightly behind needs no snapshot. Entries beyond either limit are purged.
    public record Retention(long entriesMax, long bytesMax) {
        public static final Retention DEFAULT = new Retention(10_000, 64L << 20);

        public Retention {
            if (entriesMax < 0 || bytesMax < 0) {
                throw new IllegalArgumentException("what is kept of a log is not negative");
            }
        }
    }
}
