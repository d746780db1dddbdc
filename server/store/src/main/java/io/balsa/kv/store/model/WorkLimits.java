package io.balsa.kv.store.model;

/// How much work one request may cause. A request over a limit is refused as a whole, and nothing
/// changes.
///
/// A transaction that writes carries its limits in the log. So every member decides the same,
/// whatever its own limits are.
///
/// @param transactionKeysMax keys that all compares and ranges of a transaction may look at;
///   counting keys is free, and comparing 256 bytes of values counts as one key
/// @param responseBytesMax approximate bytes of an answer
public record WorkLimits(long transactionKeysMax, long responseBytesMax) {
    public static final WorkLimits DEFAULT = new WorkLimits(250_000, 64L << 20);

    /// For commands that were written before there were limits. They must have the same result as
    /// then.
    public static final WorkLimits NONE = new WorkLimits(Long.MAX_VALUE, Long.MAX_VALUE);

    public WorkLimits {
        if (transactionKeysMax <= 0 || responseBytesMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
