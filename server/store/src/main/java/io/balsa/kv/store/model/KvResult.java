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

    /// A key was set.
    ///
    /// @param previous the old pair, if it was asked for and existed
    record PutResult(long revision, @Nullable KeyValue previous) implements KvResult {}

    /// `deleted` keys were deleted.
    ///
    /// @param previous the deleted pairs in key order, if asked for
    record DeleteResult(long revision, long deleted, List<KeyValue> previous) implements KvResult {
        public DeleteResult {
            previous = List.copyOf(previous);
        }
    }

    /// A command changed or renewed leases.
    ///
    /// @param ttlMillis for each lease of the command its TTL in milliseconds, or 0 if there is no
    ///   such lease any more
    record LeaseResult(long revision, List<Long> ttlMillis) implements KvResult {
        public LeaseResult {
            ttlMillis = List.copyOf(ttlMillis);
        }
    }

    /// The pairs of a range.
    ///
    /// @param more are there more pairs than the limit allowed?
    /// @param count all keys in the range, without limit and filters
    record RangeResult(long revision, List<KeyValue> keyValues, boolean more, long count)
            implements KvResult {
        public RangeResult {
            keyValues = List.copyOf(keyValues);
        }
    }

    /// A transaction was carried out.
    ///
    /// @param succeeded were all compares true?
    /// @param results one for each operation of that branch, in order
    record TxnResult(long revision, boolean succeeded, List<KvResult> results) implements KvResult {
        public TxnResult {
            results = List.copyOf(results);
        }
    }

    /// The revisions before this one were removed.
    record CompactResult(long revision) implements KvResult {}

    /// Users or roles were changed.
    record AuthResult(long revision) implements KvResult {}

    /// A setting of the store was changed, such as its quota.
    record SettingResult(long revision) implements KvResult {}

    /// The command was refused, and nothing changed.
    record Rejected(long revision, Problem problem) implements KvResult {}
}
