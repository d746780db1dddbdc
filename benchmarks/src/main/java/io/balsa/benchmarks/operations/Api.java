package io.balsa.benchmarks.operations;

import java.io.OutputStream;
import java.util.List;

/// The timed operations, through one interface of one member. They block. Thread-safe.
interface Api extends AutoCloseable {
    /// No such key exists, so a transaction that demands its absence succeeds.
    String ABSENT_KEY = "absent";

    /// Returns how many keys were deleted.
    long deleteKey(String key);

    /// Returns how many keys were deleted.
    long deletePrefix(String prefix);

    /// Commits a transaction that has one inner transaction for each group of keys. Each of them
    /// compares a key, and puts those of its group.
    void commitNested(List<List<String>> groups, String value);

    /// Grants a lease that outlasts the benchmark.
    long grant();

    void revoke(long lease);

    /// Lists the keys of a lease, and returns their number.
    int keysOf(long lease);

    /// Acquires a lock, and releases it.
    void lock(String name);

    /// Wins an election, and resigns.
    void lead(String election);

    void logIn(String user, String password);

    /// Watches a prefix from a past revision, until that many events have arrived.
    void catchUp(String prefix, long revision, int events);

    /// Waits until the space is free, if the interface can ask for that.
    void compact(long revision);

    /// Downloads a snapshot, and returns its size.
    long snapshot(OutputStream to);

    @Override
    void close();
}
