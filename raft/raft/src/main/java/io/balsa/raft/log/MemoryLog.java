package io.balsa.raft.log;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A [LogStore] in memory, for tests and for groups whose data may be lost. It does not survive a
/// restart, so its member must never start again with the same id.
public final class MemoryLog implements LogStore {
    private static final int CHUNK_SHIFT = 12;
    private static final int CHUNK_ENTRIES = 1 << CHUNK_SHIFT;

    private final Object lock = new Object();
    private final List<Entry[]> chunks = new ArrayList<>();
    private Ballot ballot = Ballot.NONE;
    private long firstChunk;
    private EntryId base = EntryId.NONE;
    private long lastIndex;

    @Override
    public RecoveredLog recovery() {
        return new RecoveredLog(Ballot.NONE, LogSlice.EMPTY, new EntrySizeTable(1));
    }

    /// The last ballot written.
    public Ballot ballot() {
        synchronized (lock) {
            return ballot;
        }
    }

    @Override
    public void write(LogWrite write) {
        synchronized (lock) {
            var reset = write.reset();
            check(
                    write.keepThrough() >= base.index()
                            && (reset != null || write.keepThrough() <= lastIndex),
                    "a write keeps only existing entries");
            if (write.ballot() != null) {
                ballot = write.ballot();
            }
            if (reset != null) {
                resetAfter(reset);
            }
            truncateAfter(write.keepThrough());
            var entries = write.entries();
            for (var at = 0; at < entries.size(); at++) {
                append(entries.get(at));
            }
        }
    }

    private void resetAfter(EntryId entry) {
        chunks.clear();
        base = entry;
        lastIndex = entry.index();
        firstChunk = entry.index() >> CHUNK_SHIFT;
        if (place(lastIndex + 1) != 0) {
            chunks.add(new Entry[CHUNK_ENTRIES]);
        }
    }

    private void truncateAfter(long keepThrough) {
        for (var index = lastIndex; index > keepThrough; index--) {
            if (place(index) == 0) {
                chunks.removeLast();
            } else {
                drop(index);
            }
        }
        lastIndex = keepThrough;
    }

    @SuppressWarnings("NullAway") // Slots outside the log are null.
    private void drop(long index) {
        chunk(index)[place(index)] = null;
    }

    private void append(Entry entry) {
        check(entry.id().index() == lastIndex + 1, "entries are contiguous");
        lastIndex++;
        if (place(lastIndex) == 0) {
            chunks.add(new Entry[CHUNK_ENTRIES]);
        }
        chunk(lastIndex)[place(lastIndex)] = entry;
    }

    @Override
    @SuppressWarnings("NullAway") // Slots outside the log are null.
    public void purge(EntryId through) {
        synchronized (lock) {
            if (through.index() <= base.index()) {
                return;
            }
            check(
                    through.index() <= lastIndex && idAt(through.index()).equals(through),
                    "a purge names an entry of the log");
            base = through;
            var first = through.index() >> CHUNK_SHIFT;
            chunks.subList(0, (int) Math.min(first - firstChunk, chunks.size())).clear();
            firstChunk = first;
            if (!chunks.isEmpty()) {
                Arrays.fill(chunks.getFirst(), 0, place(through.index() + 1), null);
            }
        }
    }

    private EntryId idAt(long index) {
        return chunk(index)[place(index)].id();
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) {
        synchronized (lock) {
            check(firstIndex >= 1 && firstIndex <= lastIndex, "a read requests a non-empty range");
            var entries = new ArrayList<Entry>();
            if (firstIndex <= base.index()) {
                return entries;
            }
            var bytes = 0L;
            var end = Math.min(lastIndex, this.lastIndex);
            for (var index = firstIndex; index <= end; index++) {
                var entry = chunk(index)[place(index)];
                bytes += entry.payloadBytes();
                if (bytes > bytesMax && !entries.isEmpty()) {
                    break;
                }
                entries.add(entry);
            }
            return entries;
        }
    }

    private Entry[] chunk(long index) {
        return chunks.get((int) (((index - 1) >> CHUNK_SHIFT) - firstChunk));
    }

    private static int place(long index) {
        return (int) (index - 1) & (CHUNK_ENTRIES - 1);
    }

    @Override
    public void close() {
        // Nothing to release.
    }
}
