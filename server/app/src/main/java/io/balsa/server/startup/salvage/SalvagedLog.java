package io.balsa.server.startup.salvage;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.IntactEntries;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The most up-to-date of several members' logs, any of which may be corrupt. Where it is, its
/// entries come from another log that is known to match it (Raft §5.3). Not thread-safe.
final class SalvagedLog implements Closeable {
    private static final int BATCH_BYTES = 8 << 20;

    /// The most up-to-date first.
    private final List<Log> logs = new ArrayList<>();

    private final List<LogStore> opened = new ArrayList<>();
    private boolean isProven;

    /// What is readable of one log.
    ///
    /// @param store null if it is corrupt
    /// @param intact if it is corrupt, its entries by index
    private record Log(@Nullable LogStore store, NavigableMap<Long, Entry> intact) {
        EntryId last() {
            if (store != null) {
                return store.recovery().log().lastEntry();
            }
            return intact.isEmpty() ? EntryId.NONE : intact.lastEntry().getValue().id();
        }

        /// The first entry from `index` on whose term is known.
        @Nullable EntryId knownFrom(long index) {
            if (index > last().index()) {
                return null;
            } else if (store == null) {
                return intact.ceilingEntry(index).getValue().id();
            }
            var entries = store.recovery().log();
            var first = Math.max(index, entries.previous().index());
            return new EntryId(entries.termAt(first), first);
        }

        /// Some consecutive entries; empty if it lacks `first`.
        List<Entry> read(long first, long last) throws IOException {
            if (store == null
                    || first <= store.recovery().log().previous().index()
                    || first > last().index()) {
                return List.copyOf(intact.subMap(first, true, first, true).values());
            }
            return store.read(first, Math.min(last, last().index()), BATCH_BYTES);
        }
    }

    SalvagedLog(List<LogFiles> members) throws IOException {
        for (var files : members) {
            try {
                if (files.exists()) {
                    var store = files.open();
                    opened.add(store);
                    logs.add(new Log(store, new TreeMap<>()));
                    isProven |= !store.recovery().ballot().unproven();
                }
            } catch (CorruptLogException _) {
                logs.add(new Log(null, intactEntries(files)));
                isProven |= logs.getLast().last().equals(files.lastEntry());
            }
        }
        logs.sort(
                Comparator.comparingLong((Log log) -> -log.last().term())
                        .thenComparingLong(log -> -log.last().index()));
    }

    private static NavigableMap<Long, Entry> intactEntries(LogFiles files) throws IOException {
        var entries = new TreeMap<Long, Entry>();
        if (files instanceof SegmentFiles segments) {
            IntactEntries.scan(
                    segments.disk(),
                    entry -> {
                        entries.tailMap(entry.id().index()).clear(); // It has replaced them.
                        var payload =
                                ByteBuffer.allocate(entry.payloadBytes()).put(entry.payload());
                        entries.put(
                                entry.id().index(),
                                new Entry(entry.id(), entry.kind(), payload.flip()));
                    });
        }
        return entries;
    }

    /// Whether any of the logs ends where its member, which had caught up, left it.
    boolean isProven() {
        return isProven;
    }

    /// Whether the entries before its first were purged, or it has none.
    boolean needsSnapshot() {
        var store = logs.isEmpty() ? null : logs.getFirst().store;
        return lastIndex() == 0 || (store != null && store.recovery().log().previous().index() > 0);
    }

    /// Whether it has every entry from the first one to `last`, and so can replace that snapshot.
    boolean hasAllUpTo(EntryId last) throws IOException {
        for (var entries = from(1);
                !entries.isEmpty();
                entries = from(entries.getLast().id().index() + 1)) {
            if (entries.getLast().id().index() >= last.index()) {
                return entries.stream().anyMatch(entry -> entry.id().equals(last));
            }
        }
        return false;
    }

    long lastIndex() {
        return logs.isEmpty() ? 0 : logs.getFirst().last().index();
    }

    /// The next consecutive entries after `index`, skipping those that no log has. Empty at the
    /// end.
    List<Entry> after(long index) throws IOException {
        for (var next = index + 1; next <= lastIndex(); next++) {
            var entries = from(next);
            if (!entries.isEmpty()) {
                return entries;
            }
        }
        return List.of();
    }

    /// Some consecutive entries; empty if no log has `next`.
    private List<Entry> from(long next) throws IOException {
        var anchor = logs.isEmpty() ? null : logs.getFirst().knownFrom(next);
        for (var i = 0; anchor != null && i < logs.size(); i++) {
            var log = logs.get(i);
            var entries = log.read(next, i == 0 ? lastIndex() : anchor.index());
            if (!entries.isEmpty()
                    && (anchor.equals(log.knownFrom(anchor.index()))
                            || entries.getFirst().id().term() == anchor.term())) {
                return entries;
            }
        }
        return List.of();
    }

    @Override
    public void close() throws IOException {
        for (var store : opened) {
            store.close();
        }
    }
}
