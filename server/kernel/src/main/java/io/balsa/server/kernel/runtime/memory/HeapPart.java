package io.balsa.server.kernel.runtime.memory;

/// How a member divides its heap. The parts add up to the heap, and every limit on memory is
/// derived from one of them, so the size of the heap is the only setting.
public enum HeapPart {
    /// What does not grow with the heap: the member's own objects and buffers, the sessions of
    /// idempotent writes, a password hash, the objects that a backup is uploading, and room for the
    /// garbage collector. The others share the rest.
    RUNTIME(0),

    /// The replicated state: the index of keys and revisions, leases, users and roles.
    STATE(50),

    /// The [Ledger].
    CLIENTS(27),

    /// Open client connections.
    CONNECTIONS(10),

    /// Log entries on their way between the members, the log and the store.
    REPLICATION(9),

    /// Recent and hot values.
    CACHE(4);

    private static final long RUNTIME_BYTES = 40 << 20;

    private final int percent;

    HeapPart(int percent) {
        this.percent = percent;
    }

    /// The size of this part of a heap.
    public long bytes(long heapBytes) {
        var runtime = Math.min(RUNTIME_BYTES, heapBytes / 2);
        return this == RUNTIME ? runtime : (heapBytes - runtime) / 100 * percent;
    }
}
