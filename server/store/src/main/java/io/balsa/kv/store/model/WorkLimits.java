package io.balsa.kv.store.model;

/// Bounds the cost of one request. A request that exceeds a limit is rejected as a whole and
/// changes nothing.
///
/// A write transaction carries its limits in its log entry, so all members reach the same decision
/// regardless of their own settings.
///
/// @param transactionKeysMax keys that all compares and ranges of a transaction may visit; counting
///   keys is free, and comparing 256 bytes of values counts as one key
public record WorkLimits(long transactionKeysMax) {
    public static final WorkLimits DEFAULT = new WorkLimits(250_000);

    /// No limits: for commands that carry none, and for work that has already been checked.
    public static final WorkLimits NONE = new WorkLimits(Long.MAX_VALUE);

    public WorkLimits {
        if (transactionKeysMax <= 0) {
            throw new IllegalArgumentException("the limit must be positive");
        }
    }
}
