package io.balsa.kv.store.model;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// What this member's store has executed since startup. Not part of the replicated state.
/// Thread-safe.
///
/// Operations are counted by etcd's rules, so that dashboards show the same for both.
public final class StoreCounters {
    private final Map<Counter, LongAdder> counters = new EnumMap<>(Counter.class);

    /// What is counted.
    public enum Counter {
        PUTS,
        /// The size of the keys and values of all puts.
        PUT_BYTES,
        /// Delete operations, however many keys they find, and the keys of revoked leases.
        DELETES,
        /// Range queries, compares, and writes that need the previous key-value.
        RANGES,
        /// See [StoreCounters#addTransaction].
        TRANSACTIONS,
        /// Superseded versions of keys that were freed after a compaction.
        VERSIONS_COMPACTED,
        LEASES_GRANTED,
        LEASES_RENEWED,
        /// Includes those that expired.
        LEASES_REVOKED,
        LEASES_EXPIRED
    }

    public StoreCounters() {
        for (var counter : Counter.values()) {
            counters.put(counter, new LongAdder());
        }
    }

    public long of(Counter counter) {
        return adder(counter).sum();
    }

    public void add(Counter counter, long amount) {
        adder(counter).add(amount);
    }

    /// Counts a transaction if more than one put, delete or range was executed atomically. The
    /// compares of a transaction that writes are one such group, and its operations another.
    public void addTransaction(int operations) {
        if (operations > 1) {
            add(Counter.TRANSACTIONS, 1);
        }
    }

    /// Counts a range query or a read-only transaction that has produced `result`. One that was
    /// rejected counts as one range.
    public void addRead(Operation query, KvResult result) {
        var ranges = ranges(query, result);
        add(Counter.RANGES, ranges);
        addTransaction(ranges);
    }

    private static int ranges(Operation query, KvResult result) {
        if (!(query instanceof Operation.Txn txn && result instanceof KvResult.TxnResult taken)) {
            return 1;
        }
        var branch = taken.succeeded() ? txn.success() : txn.failure();
        var ranges = txn.compares().size();
        for (var i = 0; i < branch.size(); i++) {
            ranges += ranges(branch.get(i), taken.results().get(i));
        }
        return ranges;
    }

    private LongAdder adder(Counter counter) {
        return requireNonNull(counters.get(counter), "every counter exists");
    }
}
