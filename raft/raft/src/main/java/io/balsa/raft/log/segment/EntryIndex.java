package io.balsa.raft.log.segment;

import static io.balsa.base.check.Check.check;

import io.balsa.base.DiskFile;
import io.balsa.raft.log.segment.RecordHeader.RecordKind;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/// The position of every entry on disk, with eight bytes for each. One thread writes, any number
/// read.
final class EntryIndex {
    /// Reading this many unneeded bytes is cheaper than another read.
    private static final int GAP_BYTES_MAX = 4096;

    private final TreeMap<Long, SegmentRange> ranges = new TreeMap<>();
    private long baseIndex;
    private long lastIndex;

    /// Consecutive entries that are read at once.
    ///
    /// @param offsets the position of each record in the file
    /// @param bytes from the first position to the end of the last record
    @SuppressWarnings("ArrayRecordComponent") // Runs are never compared.
    private record Run(Segment segment, long firstIndex, int[] offsets, int bytes) {}

    /// Adds a frame of `segment`. It replaces all entries from `firstIndex` on. Its records begin
    /// at `offset`, and `payloadBytes` are the sizes of their payloads.
    synchronized void replace(Segment segment, int offset, long firstIndex, int[] payloadBytes) {
        check(
                firstIndex > baseIndex && firstIndex <= lastIndex + 1,
                "a frame leaves no gap before it");
        truncateAfter(firstIndex - 1);
        if (payloadBytes.length == 0) {
            return;
        }
        var last = ranges.lastEntry();
        if (last == null || last.getValue().segment != segment) {
            ranges.put(firstIndex, new SegmentRange(segment, firstIndex));
        }
        var range = ranges.lastEntry().getValue();
        var place = offset;
        for (var bytes : payloadBytes) {
            range.append(place, bytes);
            place += LogFormat.recordBytes(bytes);
        }
        lastIndex += payloadBytes.length;
    }

    private void truncateAfter(long keepThrough) {
        if (keepThrough == lastIndex) {
            return;
        }
        ranges.tailMap(keepThrough, false).clear();
        if (!ranges.isEmpty()) {
            ranges.lastEntry().getValue().truncateAfter(keepThrough);
        }
        lastIndex = keepThrough;
    }

    /// Removes everything. The next entry follows `baseIndex`.
    synchronized void reset(long baseIndex) {
        ranges.clear();
        this.baseIndex = baseIndex;
        lastIndex = baseIndex;
    }

    /// The first segment with an entry after `index`, or null if there is none.
    synchronized @Nullable Segment firstSegmentAfter(long index) {
        for (var range : ranges.values()) {
            if (range.firstIndex + range.count > index + 1) {
                return range.segment;
            }
        }
        return null;
    }

    /// The first entry in `segment` or a later one; one past the last if there is none.
    synchronized long firstIndexFrom(Segment segment) {
        for (var range : ranges.values()) {
            if (range.segment.number() >= segment.number()) {
                return range.firstIndex;
            }
        }
        return lastIndex + 1;
    }

    /// Removes the entries before `segment`, so that no new reads of them begin.
    synchronized void purgeBefore(Segment segment) {
        baseIndex = firstIndexFrom(segment) - 1;
        ranges.headMap(baseIndex, true).clear();
    }

    /// Returns the entries from `firstIndex` to `lastIndex` that still exist, each verified by its
    /// checksum: at least one, then as many as fit into `bytesMax` of payloads. Returns none if the
    /// first is purged.
    List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        var runs = acquire(firstIndex, lastIndex, bytesMax);
        try {
            var entries = new ArrayList<Entry>();
            for (var run : runs) {
                read(run, entries);
            }
            return entries;
        } finally {
            for (var run : runs) {
                run.segment.release();
            }
        }
    }

    /// Finds what to read, and keeps its segments open until they are released.
    private synchronized List<Run> acquire(long firstIndex, long lastIndex, long bytesMax) {
        check(firstIndex >= 1 && firstIndex <= lastIndex, "a read requests a non-empty range");
        var runs = new ArrayList<Run>();
        if (firstIndex <= baseIndex || firstIndex > this.lastIndex) {
            return runs;
        }
        var end = lastFitting(firstIndex, Math.min(lastIndex, this.lastIndex), bytesMax) + 1;
        for (var index = firstIndex; index < end; ) {
            var run = rangeOf(index).run(index, end);
            runs.add(run);
            index += run.offsets.length;
        }
        runs.forEach(run -> run.segment.acquire());
        return runs;
    }

    private long lastFitting(long firstIndex, long lastIndex, long bytesMax) {
        var index = firstIndex;
        long bytes = rangeOf(index).payloadBytes(index);
        while (index < lastIndex) {
            bytes += rangeOf(index + 1).payloadBytes(index + 1);
            if (bytes > bytesMax) {
                break;
            }
            index++;
        }
        return index;
    }

    private SegmentRange rangeOf(long index) {
        return ranges.floorEntry(index).getValue();
    }

    private static void read(Run run, List<Entry> entries) throws IOException {
        var file = run.segment().file();
        var bytes = ByteBuffer.allocate(run.bytes());
        var offset = run.offsets()[0];
        file.read(offset, bytes);
        if (bytes.hasRemaining()) {
            throw LogFormat.corruption(
                    file.name(), offset + bytes.position(), "the file is truncated");
        }
        for (var i = 0; i < run.offsets().length; i++) {
            var place = run.offsets()[i];
            bytes.clear().position(place - offset);
            entries.add(entry(file, place, run.firstIndex() + i, bytes));
        }
    }

    private static Entry entry(DiskFile file, int offset, long index, ByteBuffer bytes)
            throws IOException {
        var start = bytes.position();
        var header = RecordHeader.at(bytes);
        if (header == null
                || header.kind() == RecordKind.BASE
                || header.id().index() != index
                || header.recordBytes() > bytes.remaining()
                || LogFormat.crc(bytes.slice(start + 4, header.recordBytes() - 4))
                        != header.crc()) {
            throw LogFormat.corruption(file.name(), offset, "entry " + index + " is corrupt");
        }
        var payload = bytes.slice(start + LogFormat.SLOT_BYTES, header.payloadBytes());
        ZeroSectorMask.toggle(payload, header.mask());
        return new Entry(header.id(), header.kind().entryKind(), payload);
    }

    /// The entries of one segment, in chunks, so that nothing is copied when it grows.
    private static final class SegmentRange {
        private static final int CHUNK_ENTRIES = 1024;

        private final Segment segment;
        private final long firstIndex;
        private int count;

        /// The position of each record, and the size of its payload.
        private final List<int[]> chunks = new ArrayList<>();

        SegmentRange(Segment segment, long firstIndex) {
            this.segment = segment;
            this.firstIndex = firstIndex;
        }

        void append(int offset, int payloadBytes) {
            if (count == chunks.size() * CHUNK_ENTRIES) {
                chunks.add(new int[2 * CHUNK_ENTRIES]);
            }
            var chunk = chunks.get(count / CHUNK_ENTRIES);
            var place = 2 * (count % CHUNK_ENTRIES);
            chunk[place] = offset;
            chunk[place + 1] = payloadBytes;
            count++;
        }

        void truncateAfter(long index) {
            count = (int) Math.min(count, index + 1 - firstIndex);
        }

        int payloadBytes(long index) {
            return size(place(index));
        }

        private int place(long index) {
            return (int) (index - firstIndex);
        }

        private int offset(int place) {
            return chunks.get(place / CHUNK_ENTRIES)[2 * (place % CHUNK_ENTRIES)];
        }

        private int size(int place) {
            return chunks.get(place / CHUNK_ENTRIES)[2 * (place % CHUNK_ENTRIES) + 1];
        }

        private int recordEnd(int place) {
            return offset(place) + LogFormat.recordBytes(size(place));
        }

        /// As many entries before `end` as one read can get.
        Run run(long from, long end) {
            var first = place(from);
            var last = first;
            var lastPlace = (int) Math.min(count, end - firstIndex) - 1;
            while (last < lastPlace && offset(last + 1) - recordEnd(last) <= GAP_BYTES_MAX) {
                last++;
            }
            var offsets = new int[last + 1 - first];
            Arrays.setAll(offsets, at -> offset(first + at));
            return new Run(segment, from, offsets, recordEnd(last) - offsets[0]);
        }
    }
}
