package io.balsa.kv.store;

import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.mvcc.MvccStore;

import org.jspecify.annotations.Nullable;

/// How much space a store takes, and whether it may take more. Sizes are logical and limits are
/// replicated, so all members reject the same writes. Confined to the apply thread, except where
/// noted.
public final class StoreSpace {
    /// The memory of a key in the index, beyond its bytes. Part of the format: must never differ
    /// between members.
    private static final long KEY_VALUE_BYTES = 150;

    private final MvccStore store;
    private volatile Quota quota = Quota.NONE;
    private boolean rejectsPuts;
    private volatile @Nullable Problem noSpace;

    /// The key count and size of the latest key-values.
    ///
    /// @param bytes of all keys and values
    /// @param sizeBytes their part of [StoreSpace#sizeBytes], without history
    public record KeyStats(long keys, long bytes, long sizeBytes) {}

    StoreSpace(MvccStore store) {
        this.store = store;
    }

    /// The logical size of the latest key-values and the history, including their entries in the
    /// index.
    public long sizeBytes() {
        return store.latest().bytes() + store.latest().size() * KEY_VALUE_BYTES + historyBytes();
    }

    /// The part of [#sizeBytes] that a compaction could free.
    public long historyBytes() {
        return store.historyBytes();
    }

    /// The approximate heap size of the index.
    public long indexBytes() {
        return store.latest().size() * KEY_VALUE_BYTES + store.keyAndHistoryHeapBytes();
    }

    public KeyStats keyStats() {
        var latest = store.latest();
        return new KeyStats(
                latest.size(), latest.bytes(), latest.bytes() + latest.size() * KEY_VALUE_BYTES);
    }

    /// The limits on [#sizeBytes] and [#indexBytes]. Thread-safe.
    public Quota quota() {
        return quota;
    }

    /// Whether an operator has raised the `NOSPACE` alarm.
    public boolean rejectsPuts() {
        return rejectsPuts;
    }

    /// Whether the store has reached its quota or [#rejectsPuts]. If so, it rejects lease grants,
    /// puts and transactions containing a put with [#noSpace], until a compaction frees space or
    /// the alarm is cleared. Thread-safe.
    public boolean isFull() {
        return noSpace != null;
    }

    /// Why the store [#isFull], or null. Thread-safe.
    public @Nullable Problem noSpace() {
        return noSpace;
    }

    void setQuota(Quota limits) {
        quota = limits;
    }

    void rejectPuts(boolean isRejecting) {
        rejectsPuts = isRejecting;
    }

    /// Called after each change of the sizes or the limits.
    void compareWithQuota() {
        var problem = rejectsPuts ? Problem.ALARM_RAISED : quota.problem(sizeBytes(), indexBytes());
        if (problem != noSpace) {
            noSpace = problem;
        }
    }
}
