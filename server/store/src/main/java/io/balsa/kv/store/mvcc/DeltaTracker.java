package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The changes since the newest snapshot, for the next one.
///
/// They are in the [KeyChangeLog] of the store. What a compaction removes there is kept here until
/// it is in a snapshot, but no more than a part of the size of the store. Beyond that, the next
/// snapshot holds the whole state again, and costs little more.
public final class DeltaTracker {
    /// A delta may be so much smaller than the whole state, or more.
    private static final long DELTA_DIVISOR = 2;

    /// The memory for changes that were compacted, as a part of the size of the store, and of the
    /// heap: the store may be larger than that.
    private static final long RETAINED_DIVISOR = 8;

    private static final long HEAP_DIVISOR = 16;

    private final List<KeyChangeLog> compacted = new ArrayList<>();

    /// Bytes of all pairs that were written, overwritten and deleted.
    private long changedBytes;

    /// The state of the newest snapshot; null if it is not known.
    private volatile @Nullable Mark stored;

    /// A moment in the life of the store.
    private record Mark(long revision, long changedBytes) {}

    /// The changes at one moment, for any thread.
    ///
    /// @param before the revision before the first change
    public record Frozen(long before, List<KeyChangeLog> logs) {
        /// Passes the pair after each change to `consumer`, in order.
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

    /// The changes of `log` before `revision` are about to be removed.
    ///
    /// @param storeBytes the size of all pairs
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

    /// The next snapshot must hold the whole state.
    void forget() {
        stored = null;
        compacted.clear();
    }

    /// The present state will be in a snapshot. Run what this returns when it is on disk, on any
    /// thread.
    Runnable onView(long revision) {
        var mark = new Mark(revision, changedBytes);
        return () -> stored = mark;
    }

    /// The changes since the newest snapshot; null if they are not known, or not much smaller than
    /// the whole state.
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

    /// Something is missing if changes were forgotten after the view that was stored since.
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
