package io.balsa.raft.core;

/// Optional protocol behavior.
///
/// @param priority from 0 to 100: members with a higher priority are preferred as leader. Below
///   100, a member waits up to one [Timing#electionMaxNanos()] longer before it campaigns; with 0,
///   it is elected automatically only if its log is longer than that of a member that supports it
/// @param clockDriftMax the maximum difference in rate between two members' clocks, as a fraction:
///   0.01 for 1 %. Lease reads rely on it, and must be enabled on all members or on none. A
///   negative value disables them: such reads are then confirmed by a quorum
/// @param retention how much of the log is retained after a snapshot
/// @param promotionLagEntriesMax how many entries a learner may be behind when it is promoted
///   automatically
/// @param promotionDelayNanos how long a learner must stay caught up and responsive before it is
///   promoted automatically
public record ProtocolOptions(
        int priority,
        double clockDriftMax,
        Retention retention,
        long promotionLagEntriesMax,
        long promotionDelayNanos) {
    /// The highest priority, and the default.
    public static final int PRIORITY_MAX = 100;

    /// Disables lease reads.
    public static final double NO_LEASE = -1;

    public static final ProtocolOptions DEFAULT =
            new ProtocolOptions(PRIORITY_MAX, NO_LEASE, Retention.DEFAULT, 1_000);

    public ProtocolOptions {
        if (priority < 0 || priority > PRIORITY_MAX) {
            throw new IllegalArgumentException(
                    "priority must be between 0 and 100, got %d".formatted(priority));
        }
        if (!(clockDriftMax < 1)) {
            throw new IllegalArgumentException(
                    "clock drift must be below 1 to leave a lease, got %s"
                            .formatted(clockDriftMax));
        }
        if (promotionLagEntriesMax < 0) {
            throw new IllegalArgumentException("promotion lag must not be negative");
        }
        if (promotionDelayNanos < 0) {
            throw new IllegalArgumentException("promotion delay must not be negative");
        }
    }

    /// Options that promote a learner as soon as it has caught up.
    public ProtocolOptions(
            int priority, double clockDriftMax, Retention retention, long promotionLagEntriesMax) {
        this(priority, clockDriftMax, retention, promotionLagEntriesMax, 0);
    }

    /// A copy with this delay of automatic promotions.
    public ProtocolOptions withPromotionDelayNanos(long nanos) {
        return new ProtocolOptions(
                priority, clockDriftMax, retention, promotionLagEntriesMax, nanos);
    }

    /// A copy with this priority, from 0 to 100.
    public ProtocolOptions withPriority(int priority) {
        return new ProtocolOptions(
                priority, clockDriftMax, retention, promotionLagEntriesMax, promotionDelayNanos);
    }

    /// A copy with lease reads enabled. Enable them on all members or on none.
    ///
    /// @param clockDriftMax for example 0.01, if the clock rates of any two members differ by less
    ///   than 1 %
    public ProtocolOptions withLeaseReads(double clockDriftMax) {
        return new ProtocolOptions(
                priority, clockDriftMax, retention, promotionLagEntriesMax, promotionDelayNanos);
    }

    /// A copy with this log retention.
    public ProtocolOptions withRetention(long entriesMax, long bytesMax) {
        var kept = new Retention(entriesMax, bytesMax);
        return new ProtocolOptions(
                priority, clockDriftMax, kept, promotionLagEntriesMax, promotionDelayNanos);
    }

    /// Whether lease reads are enabled.
    public boolean hasLease() {
        return clockDriftMax >= 0;
    }

    /// The tail of the log that is retained although a snapshot covers it, so that a slightly
    /// lagging follower needs no snapshot. Entries beyond either limit are purged.
    public record Retention(long entriesMax, long bytesMax) {
        public static final Retention DEFAULT = new Retention(10_000, 64L << 20);

        public Retention {
            if (entriesMax < 0 || bytesMax < 0) {
                throw new IllegalArgumentException("log retention must not be negative");
            }
        }
    }
}
