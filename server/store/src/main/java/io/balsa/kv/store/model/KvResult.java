package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The result of a command or a query.
public sealed interface KvResult extends LazyResult {
    /// The store's revision after this command. Inside a transaction: as seen by this operation.
    long revision();

    @Override
    default KvResult result() {
        return this;
    }

    /// A key was put.
    ///
    /// @param previous the previous key-value, if requested and present
    record PutResult(long revision, @Nullable KeyValue previous) implements KvResult {}

    /// `deleted` keys were deleted.
    ///
    /// @param previous the deleted key-values in key order, if requested
    record DeleteResult(long revision, long deleted, List<KeyValue> previous) implements KvResult {
        public DeleteResult {
            previous = KeyValueList.immutable(previous);
        }
    }

    /// The result of a lease command.
    ///
    /// @param ttlMillis the TTL of each lease in the command, or 0 if the lease no longer exists
    record LeaseResult(long revision, List<Long> ttlMillis) implements KvResult {
        public LeaseResult {
            ttlMillis = List.copyOf(ttlMillis);
        }
    }

    /// The key-values in a range.
    ///
    /// @param more whether the limit truncated the result
    /// @param count the number of keys in the range, ignoring limit and filters
    record RangeResult(long revision, List<KeyValue> keyValues, boolean more, long count)
            implements KvResult {
        public RangeResult {
            keyValues = KeyValueList.immutable(keyValues);
        }
    }

    /// A transaction was executed.
    ///
    /// @param succeeded whether all compares were true
    /// @param results one per operation of the executed branch, in order
    record TxnResult(long revision, boolean succeeded, List<KvResult> results) implements KvResult {
        public TxnResult {
            results = List.copyOf(results);
        }
    }

    /// The history was compacted.
    record CompactResult(long revision) implements KvResult {}

    /// Users or roles were changed.
    record AuthResult(long revision) implements KvResult {}

    /// A setting of the store was changed, such as its quota.
    record SettingResult(long revision) implements KvResult {}

    /// The command was rejected and changed nothing.
    record Rejected(long revision, Problem problem) implements KvResult {}
}
