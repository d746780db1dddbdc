package io.balsa.raft.core;

import java.util.ArrayDeque;

/// Counts the bytes of in-flight entries, in batches that complete in order. Used for backpressure.
public final class PendingBytes {
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long bytes;

    private record Batch(long lastIndex, long bytes) {}

    /// Adds a batch of `size` bytes that ends with `lastIndex`.
    public void add(long lastIndex, long size) {
        batches.add(new Batch(lastIndex, size));
        bytes += size;
    }

    /// The bytes still pending once everything up to `arrivedIndex` has completed. A batch counts
    /// until all of it has.
    public long bytes(long arrivedIndex) {
        arrive(arrivedIndex);
        return bytes;
    }

    /// Completes everything up to `index`. Returns whether that was the last batch in flight.
    boolean arrive(long index) {
        var hadSome = !batches.isEmpty();
        while (!batches.isEmpty() && batches.getFirst().lastIndex() <= index) {
            bytes -= batches.removeFirst().bytes();
        }
        return hadSome && batches.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /// The number of batches in flight.
    int size() {
        return batches.size();
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    void clear() {
        batches.clear();
        bytes = 0;
    }
}
