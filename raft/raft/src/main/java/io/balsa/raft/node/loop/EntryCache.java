package io.balsa.raft.node.loop;

import static io.balsa.raft.core.Check.check;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The tail of the log in memory: entries that are not on disk yet and, up to a limit, those that
/// others may still need. Entries are evicted as early as possible, because the garbage collector
/// copies everything that survives. Runs on the event loop only.
final class EntryCache {
    private static final int SLOTS_MIN = 16;

    private final long bytesMax;
    private Entry[] ring = new Entry[SLOTS_MIN];
    private long firstIndex;
    private long nextIndex;
    private long bytes;

    /// The last appended entries, as one list, which goes to every follower.
    private List<Entry> latest = List.of();

    /// Starts after `lastIndex`, the last entry that is only on disk.
    EntryCache(long lastIndex, long bytesMax) {
        this.bytesMax = bytesMax;
        firstIndex = lastIndex + 1;
        nextIndex = firstIndex;
    }

    void truncateAfter(long index) {
        while (nextIndex > firstIndex && nextIndex - 1 > index) {
            nextIndex--;
            bytes -= bytesOf(take(nextIndex));
            latest = List.of();
        }
        if (nextIndex > index + 1) {
            firstIndex = index + 1;
            nextIndex = firstIndex;
        }
    }

    /// The log was replaced, and continues after `lastIndex`.
    void reset(long lastIndex) {
        truncateAfter(firstIndex - 1);
        firstIndex = lastIndex + 1;
        nextIndex = firstIndex;
    }

    void append(List<Entry> run) {
        run.forEach(this::append);
        latest = run;
    }

    void append(Entry entry) {
        check(entry.id().index() == nextIndex, "cached entries are contiguous");
        if (nextIndex - firstIndex == ring.length) {
            grow();
        }
        ring[slot(nextIndex)] = entry;
        bytes += bytesOf(entry);
        nextIndex++;
    }

    /// Evicts the entries up to `settledThrough`, and further old ones while the cache is too
    /// large, but none after `neededAfter`.
    void trim(long settledThrough, long neededAfter) {
        var last = Math.min(neededAfter, nextIndex - 1);
        while (firstIndex <= last && (firstIndex <= settledThrough || bytes > bytesMax)) {
            bytes -= bytesOf(take(firstIndex));
            firstIndex++;
        }
    }

    /// Evicts all entries up to `neededAfter`, and frees the memory of a cache that is then empty.
    void shrink(long neededAfter) {
        trim(neededAfter, neededAfter);
        if (firstIndex == nextIndex) {
            latest = List.of();
            ring = ring.length == SLOTS_MIN ? ring : new Entry[SLOTS_MIN];
        }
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
        if (!latest.isEmpty()
                && latest.getFirst().id().index() == first
                && latest.getLast().id().index() == last) {
            return latest;
        }
        var entries = new ArrayList<Entry>((int) (last - first + 1));
        for (var index = first; index <= last; index++) {
            entries.add(ring[slot(index)]);
        }
        return entries;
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

    private Entry take(long index) {
        var slot = slot(index);
        var entry = ring[slot];
        ring[slot] = NOTHING;
        return entry;
    }

    private static long bytesOf(Entry entry) {
        return NodeLimits.ENTRY_BYTES + entry.payloadBytes();
    }

    private static final Entry NOTHING = Entry.blank(EntryId.NONE);

    private int slot(long index) {
        return (int) (index & (ring.length - 1));
    }

    private void grow() {
        var old = ring;
        ring = new Entry[old.length * 2];
        for (var index = firstIndex; index < nextIndex; index++) {
            ring[slot(index)] = old[(int) (index & (old.length - 1))];
        }
    }
}
