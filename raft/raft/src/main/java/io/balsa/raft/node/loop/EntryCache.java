package io.balsa.raft.node.loop;

import static io.balsa.base.check.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.LogSlice;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The tail of the log in memory: entries that are not on disk yet and, up to a limit, those that
/// others may still need. Entries are evicted as early as possible, because the garbage collector
/// copies everything that survives. Runs on the event loop, except for [#read].
///
/// Entries stay in the runs in which they were appended, and are evicted with their run. The same
/// list then usually goes to the disk, to every follower and to the state machine.
final class EntryCache {
    /// The approximate memory of a run, without its entries.
    private static final long RUN_BYTES = 128;

    /// The event loop may wait while these are collected.
    private static final int READ_ENTRIES_MAX = 1_024;

    private final long bytesMax;

    /// Consecutive runs, by their first index.
    private final NavigableMap<Long, Run> runs = new TreeMap<>();

    private long firstIndex;
    private long nextIndex;
    private long bytes;

    /// Up to here, the disk has the same entries as the log.
    private volatile long durableIndex;

    private record Run(long first, List<Entry> entries, long bytes) {
        long last() {
            return first + entries.size() - 1;
        }

        /// Those of its entries that are in this range.
        List<Entry> within(long from, long to) {
            return entries.subList(
                    (int) Math.max(0, from - first), (int) (Math.min(to, last()) - first + 1));
        }
    }

    /// Starts after `lastIndex`, the last entry that is only on disk.
    EntryCache(long lastIndex, long bytesMax) {
        this.bytesMax = bytesMax;
        reset(lastIndex);
        durableIndex = lastIndex;
    }

    /// The log was replaced, and continues after `lastIndex`.
    synchronized void reset(long lastIndex) {
        runs.clear();
        bytes = 0;
        firstIndex = lastIndex + 1;
        nextIndex = firstIndex;
    }

    synchronized void truncateAfter(long index) {
        if (index < firstIndex - 1) {
            reset(index);
        }
        while (nextIndex > index + 1) {
            var run = runs.pollLastEntry().getValue();
            bytes -= run.bytes;
            nextIndex = run.first;
            if (run.first <= index) {
                var kept = List.copyOf(run.within(run.first, index));
                append(kept, kept.stream().mapToLong(Entry::payloadBytes).sum());
            }
        }
    }

    /// Appends consecutive entries. The list must not change afterwards.
    ///
    /// @param payloadBytes of all of them
    synchronized void append(List<Entry> entries, long payloadBytes) {
        if (entries.isEmpty()) {
            return;
        }
        var runBytes = RUN_BYTES + NodeLimits.ENTRY_BYTES * entries.size() + payloadBytes;
        var run = new Run(entries.getFirst().id().index(), entries, runBytes);
        check(
                run.first == nextIndex && run.last() == entries.getLast().id().index(),
                "cached entries are contiguous");
        runs.put(run.first, run);
        bytes += run.bytes;
        nextIndex = run.last() + 1;
    }

    /// Evicts the entries up to `settledThrough`, and further old ones while the cache is too
    /// large, but none after `neededAfter`, and none that is not durable.
    synchronized void trim(long settledThrough, long neededAfter) {
        while (firstIndex < nextIndex && (firstIndex <= settledThrough || bytes > bytesMax)) {
            var run = runs.firstEntry().getValue();
            if (run.last() > Math.min(neededAfter, durableIndex)
                    || (run.last() > settledThrough && bytes <= bytesMax)) {
                return;
            }
            runs.pollFirstEntry();
            bytes -= run.bytes;
            firstIndex = run.last() + 1;
        }
    }

    /// Call this before entries are evicted.
    void setDurableIndex(long index) {
        durableIndex = index;
    }

    /// See [LogStore#read], for committed entries. The disk may lack them, or still have others in
    /// their place. Can be called on any thread that may block.
    List<Entry> read(LogStore store, long first, long last, long bytesMax) throws IOException {
        long lastOnDisk;
        synchronized (this) {
            if (has(first)) {
                var end = Math.min(nextIndex, first + READ_ENTRIES_MAX);
                return requireNonNull(between(first, Math.min(last, end - 1)));
            }
            lastOnDisk = Math.min(last, Math.min(durableIndex, firstIndex - 1));
        }
        return first > lastOnDisk ? List.of() : store.read(first, lastOnDisk, bytesMax);
    }

    long bytes() {
        return bytes;
    }

    boolean has(long index) {
        return index >= firstIndex && index < nextIndex;
    }

    /// The entries from `first` to `last`; null if some of them are only on disk.
    @Nullable List<Entry> between(long first, long last) {
        if (first < firstIndex) {
            return null;
        }
        check(last < nextIndex, "only entries in the log are requested");
        if (first > last) {
            return List.of();
        }
        var run = requireNonNull(runs.floorEntry(first)).getValue();
        if (run.first == first && run.last() == last) {
            return run.entries;
        }
        var entries = new ArrayList<Entry>((int) (last - first + 1));
        for (var each : runs.subMap(run.first, true, last, true).values()) {
            entries.addAll(each.within(first, last));
        }
        return List.copyOf(entries);
    }

    /// The end of `slice` that is in memory, which may be empty. The earlier entries are on disk;
    /// these may not be yet.
    List<Entry> endOf(LogSlice slice) {
        var first = Math.max(firstIndex, slice.firstIndex());
        var entries = first > slice.lastIndex() ? null : between(first, slice.lastIndex());
        return entries == null ? List.of() : entries;
    }

    /// The entries of `slice`; null if some of them are only on disk.
    @Nullable List<Entry> of(LogSlice slice) {
        return slice.isEmpty() ? List.of() : between(slice.firstIndex(), slice.lastIndex());
    }
}
