package io.balsa.kv.store.model;

/// The largest commands that a member accepts into the log. Members may have different limits,
/// because entries in the log are applied whatever their size.
///
/// @param requestBytesMax bytes of the encoded command
/// @param keyBytesMax bytes of each key and range end
/// @param valueBytesMax bytes of each value
/// @param operationsMax compares, and operations of each branch, of a transaction. Nested
///   transactions share what is left; all compares and operations together may be eight times as
///   many
/// @param work how much work one command may cause
public record KvLimits(
        int requestBytesMax,
        int keyBytesMax,
        int valueBytesMax,
        int operationsMax,
        WorkLimits work) {

    private static final int MIB_AND_A_HALF = 3 << 19;

    /// As in etcd: 1.5 MiB for a request, and 128 operations.
    public static final KvLimits DEFAULT =
            new KvLimits(MIB_AND_A_HALF, MIB_AND_A_HALF, MIB_AND_A_HALF, 128, WorkLimits.DEFAULT);

    public KvLimits {
        if (requestBytesMax <= 0 || keyBytesMax <= 0 || valueBytesMax <= 0 || operationsMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
