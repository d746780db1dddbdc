package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A client's operation on the key space. Each operation is atomic and creates at most one
/// revision.
public sealed interface Operation
        permits Operation.Put, Operation.DeleteRange, Operation.Txn, RangeQuery {
    /// Whether it can never change the store, regardless of the state.
    boolean isReadOnly();

    /// Whether any of its branches contains a put.
    default boolean mayPut() {
        return false;
    }

    /// Puts a key.
    ///
    /// @param value null keeps the current value, or fails with [Problem#KEY_NOT_FOUND] if the key
    ///   does not exist
    /// @param lease the lease to attach, 0 for none; null keeps the current lease, or fails with
    ///   [Problem#KEY_NOT_FOUND] if the key does not exist
    /// @param previous whether to return the previous key-value
    record Put(Bytes key, @Nullable Bytes value, @Nullable Long lease, boolean previous)
            implements Operation {
        /// Puts a key without a lease.
        public Put(Bytes key, @Nullable Bytes value, boolean previous) {
            this(key, value, 0L, previous);
        }

        /// Whether the key must already exist.
        public boolean requiresKey() {
            return value == null || lease == null;
        }

        @Override
        public boolean isReadOnly() {
            return false;
        }

        @Override
        public boolean mayPut() {
            return true;
        }
    }

    /// Deletes all keys in a range. If there are none, the revision does not change.
    ///
    /// @param previous whether to return the deleted key-values
    record DeleteRange(KeyRange keys, boolean previous) implements Operation {
        @Override
        public boolean isReadOnly() {
            return false;
        }
    }

    /// Executes `success` if all `compares` are true, otherwise `failure`. Operations run in order,
    /// and each sees the writes before it. A compare-and-set is one compare and one put.
    ///
    /// All branches, including those of nested transactions, are chosen before anything is written.
    /// A branch must not put a key twice, or both put and delete it ([Problem#DUPLICATE_KEY]),
    /// except that a put may follow the deletion of an unbounded range.
    record Txn(List<Compare> compares, List<Operation> success, List<Operation> failure)
            implements Operation {
        /// Maximum nesting depth, including the outermost transaction. Part of the format.
        public static final int DEPTH_MAX = 8;

        public Txn {
            compares = List.copyOf(compares);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        /// Sets `key` to `value` if all `compares` are true; otherwise returns the current
        /// key-value.
        public static Txn compareAndSet(List<Compare> compares, Bytes key, Bytes value) {
            return new Txn(
                    compares,
                    List.of(new Put(key, value, false)),
                    List.of(RangeQuery.of(KeyRange.of(key))));
        }

        @Override
        public boolean isReadOnly() {
            return success.stream().allMatch(Operation::isReadOnly)
                    && failure.stream().allMatch(Operation::isReadOnly);
        }

        @Override
        public boolean mayPut() {
            return success.stream().anyMatch(Operation::mayPut)
                    || failure.stream().anyMatch(Operation::mayPut);
        }
    }
}
