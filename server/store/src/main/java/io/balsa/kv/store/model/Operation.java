package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// What a client can do with the pairs of the store. Each operation is atomic and creates at most
/// one revision.
public sealed interface Operation
        permits Operation.Put, Operation.DeleteRange, Operation.Txn, RangeQuery {
    /// Does it never change the store, whatever the store contains?
    boolean isReadOnly();

    /// Could it put a key, whatever the store contains?
    default boolean mayPut() {
        return false;
    }

    /// Sets a key.
    ///
    /// @param value null keeps the present value; without such a key, that is
    ///   [Problem#KEY_NOT_FOUND]
    /// @param lease the lease that the key shall belong to, 0 for none; null keeps the present one,
    ///   which is [Problem#KEY_NOT_FOUND] without such a key
    /// @param previous whether to answer with the pair that is overwritten
    record Put(Bytes key, @Nullable Bytes value, @Nullable Long lease, boolean previous)
            implements Operation {
        /// Sets a key that belongs to no lease.
        public Put(Bytes key, @Nullable Bytes value, boolean previous) {
            this(key, value, 0L, previous);
        }

        /// Does the key have to exist?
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
    /// @param previous whether to answer with the deleted pairs
    record DeleteRange(KeyRange keys, boolean previous) implements Operation {
        @Override
        public boolean isReadOnly() {
            return false;
        }
    }

    /// Carries out `success` if all of `compares` are true, otherwise `failure`. Operations run in
    /// order, and each sees what those before it wrote. A compare-and-set is one compare and one
    /// put.
    ///
    /// All branches, also those of nested transactions, are chosen before anything is written. A
    /// branch must not put a key twice, nor put and delete it ([Problem#DUPLICATE_KEY]).
    record Txn(List<Compare> compares, List<Operation> success, List<Operation> failure)
            implements Operation {
        /// Maximum nesting depth, including the outermost transaction. Part of the format.
        public static final int DEPTH_MAX = 8;

        public Txn {
            compares = List.copyOf(compares);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        /// Sets `key` to `value` if all of `compares` are true; otherwise answers with the key's
        /// pair.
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
