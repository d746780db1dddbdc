package io.balsa.kv.store.model;

/// Size limits for the commands that a member proposes. They may differ between members, because
/// committed entries are applied regardless of size.
///
/// @param requestBytesMax bytes of the encoded command
/// @param operationsMax compares, and operations per branch, of a transaction. Nested transactions
///   share the remainder; the total of all compares and operations may be eight times this limit
/// @param work bounds the cost of one command
public record KvLimits(int requestBytesMax, int operationsMax, WorkLimits work) {

    /// As in etcd: 1.5 MiB for a request, and 128 operations.
    public static final KvLimits DEFAULT = new KvLimits(3 << 19, 128, WorkLimits.DEFAULT);

    public KvLimits {
        if (requestBytesMax <= 0 || operationsMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }

    /// Bounds the cost of one request. A request that exceeds a limit is rejected as a whole and
    /// changes nothing.
    ///
    /// A write transaction carries its limits in its log entry, so all members reach the same
    /// decision regardless of their own settings.
    ///
    /// @param transactionKeysMax keys that all compares and ranges of a transaction may visit;
    ///   counting keys is free, and comparing 256 bytes of values counts as one key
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
}
