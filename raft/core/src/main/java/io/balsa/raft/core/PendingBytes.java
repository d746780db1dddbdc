package io.balsa.raft.core;

import java.util.ArrayDeque;

/// Counts the bytes of entries that are in progress somewhere, in batches that finish in order. It
/// is used to refuse more before it is too much.
public final class PendingBytes {
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long bytes;

    private record Batch(long lastIndex, long bytes) {}

    /// Adds a batch of `size` bytes that ends with `lastIndex`.
    public void add(long lastIndex, long size) {
        batches.add(new Batch(lastIndex, size));
        bytes += size;
    }

    /// The bytes that are left when everything up to `arrivedIndex` is finished. A batch counts
    /// until all of it is.
    public long bytes(long arrivedIndex) {
        arrive(arrivedIndex);
        return bytes;
    }

    /// Everything up to `index` has arrived. Returns whether that was the last in flight.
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

    /// How many batches are on their way.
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
