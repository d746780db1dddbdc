package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Tracks the changes since the latest snapshot, so that the next one can be a delta.
///
/// The changes are in the store's [KeyChangeLog]. What a compaction removes from it is retained
/// here until it is in a snapshot, up to a fraction of the store's size. Beyond that the next
/// snapshot is a full one, which then costs little more.
public final class DeltaTracker {
    /// A delta must be smaller than the full state by at least this factor.
    private static final long DELTA_DIVISOR = 2;

    /// Retained changes are limited to a fraction of the store's size, and of the heap, since the
    /// store may be larger than the heap.
    private static final long RETAINED_DIVISOR = 8;

    private static final long HEAP_DIVISOR = 16;

    private final List<KeyChangeLog> compacted = new ArrayList<>();

    /// Total bytes of key-values written, overwritten and deleted.
    private long changedBytes;

    /// The position of the latest stored snapshot; null if unknown.
    private volatile @Nullable Mark stored;

    /// A position in the store's history.
    private record Mark(long revision, long changedBytes) {}

    /// A point-in-time view of the changes, readable on any thread.
    ///
    /// @param before the revision before the first change
    public record Frozen(long before, List<KeyChangeLog> logs) {
        /// Passes the result of each change to `consumer`, in order.
        public void forEach(Consumer<KeyValue> consumer) {
            var next = before + 1;
            for (var log : logs) {
                if (next <= log.lastRevision()) {
                    log.forEach(next, consumer);
                    next = log.lastRevision() + 1;
                }
            }
        }
    }

    void onChange(KeyValue keyValue, @Nullable KeyValue old) {
        changedBytes += keyValue.bytes() + (old == null ? 0 : old.bytes());
    }

    /// Called before the changes of `log` before `revision` are removed.
    ///
    /// @param storeBytes the size of all key-values
    void onCompaction(KeyChangeLog log, long revision, long storeBytes) {
        var since = stored;
        if (since == null) {
            return;
        }
        compacted.removeIf(kept -> kept.lastRevision() <= since.revision);
        var first = since.revision + 1;
        if (revision <= first) {
            return;
        }
        var keptMax =
                Math.min(
                        storeBytes / RETAINED_DIVISOR,
                        Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        if (changedBytes - since.changedBytes > keptMax) {
            forget();
        } else {
            var kept = log.freeze();
            if (first > kept.compactedRevision()) {
                kept.compact(first);
            }
            compacted.add(kept);
        }
    }

    /// Forces the next snapshot to be a full one.
    void forget() {
        stored = null;
        compacted.clear();
    }

    /// Marks the current state as going into a snapshot. Run the returned callback, on any thread,
    /// once that snapshot is durable.
    Runnable onView(long revision) {
        var mark = new Mark(revision, changedBytes);
        return () -> stored = mark;
    }

    /// The changes since the latest snapshot; null if they are unknown or not much smaller than the
    /// full state.
    @Nullable Frozen freeze(KeyChangeLog log, long storeBytes) {
        var since = stored;
        if (since == null || (changedBytes - since.changedBytes) * DELTA_DIVISOR > storeBytes) {
            return null;
        }
        var logs = new ArrayList<>(compacted);
        logs.add(log.freeze());
        return isComplete(since.revision, logs)
                ? new Frozen(since.revision, List.copyOf(logs))
                : null;
    }

    /// There is a gap if changes were dropped between taking a view and storing it.
    private static boolean isComplete(long before, List<KeyChangeLog> logs) {
        var next = before + 1;
        for (var log : logs) {
            if (log.compactedRevision() > next) {
                return false;
            }
            next = Math.max(next, log.lastRevision() + 1);
        }
        return true;
    }
}
