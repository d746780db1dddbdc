package io.balsa.raft.spi;

import static io.balsa.base.check.Check.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The payload size of every entry in the log. It takes four bytes for each, in chunks, so that a
/// long log is never copied. Not thread-safe.
public final class EntrySizeTable {
    private static final int CHUNK_SHIFT = 9;
    private static final int CHUNK_ENTRIES = 1 << CHUNK_SHIFT;

    /// The first chunk doubles from this size, because a process may have thousands of short logs.
    private static final int FIRST_CHUNK_ENTRIES = 8;

    private final List<int[]> chunks = new ArrayList<>();
    private long origin;
    private long firstIndex;
    private long nextIndex;
    private long bytes;

    /// An empty table for a log whose first entry is at `firstIndex`.
    public EntrySizeTable(long firstIndex) {
        reset(firstIndex - 1);
    }

    public int bytesAt(long index) {
        check(
                index >= firstIndex && index < nextIndex,
                "a size is looked up only for an entry in the log");
        var place = index - origin;
        return chunks.get((int) (place >> CHUNK_SHIFT))[(int) place & (CHUNK_ENTRIES - 1)];
    }

    /// Adds the payload size of the next entry.
    public void append(int payloadBytes) {
        var place = nextIndex - origin;
        if ((place >> CHUNK_SHIFT) == chunks.size()) {
            chunks.add(new int[chunks.isEmpty() ? FIRST_CHUNK_ENTRIES : CHUNK_ENTRIES]);
        }
        var chunk = chunks.getLast();
        var offset = (int) place & (CHUNK_ENTRIES - 1);
        if (offset == chunk.length) {
            chunk = Arrays.copyOf(chunk, 2 * offset);
            chunks.set(chunks.size() - 1, chunk);
        }
        chunk[offset] = payloadBytes;
        nextIndex++;
        bytes += payloadBytes;
    }

    /// Removes the entries after `index`.
    public void truncateAfter(long index) {
        check(index >= firstIndex - 1, "purged entries are not truncated");
        for (; nextIndex > index + 1; nextIndex--) {
            bytes -= bytesAt(nextIndex - 1);
        }
        var needed = (int) ((nextIndex - origin + CHUNK_ENTRIES - 1) >> CHUNK_SHIFT);
        while (chunks.size() > needed) {
            chunks.removeLast();
        }
    }

    /// Removes the entries up to `index`, inclusive, which were purged.
    public void purgeThrough(long index) {
        check(index < nextIndex, "only entries in the log are purged");
        for (; firstIndex <= index; firstIndex++) {
            bytes -= bytesAt(firstIndex);
        }
        var unused = (int) ((firstIndex - origin) >> CHUNK_SHIFT);
        if (unused > 0) {
            chunks.subList(0, Math.min(unused, chunks.size())).clear();
            origin += (long) unused << CHUNK_SHIFT;
        }
    }

    /// Removes everything. The next entry follows `lastIndex`.
    public void reset(long lastIndex) {
        chunks.clear();
        bytes = 0;
        origin = lastIndex + 1;
        firstIndex = origin;
        nextIndex = origin;
    }

    public long lastIndex() {
        return nextIndex - 1;
    }

    /// The number of entries.
    public long entries() {
        return nextIndex - firstIndex;
    }

    /// The total size of their payloads.
    public long bytes() {
        return bytes;
    }
}
