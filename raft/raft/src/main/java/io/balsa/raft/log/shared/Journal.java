package io.balsa.raft.log.shared;

import static io.balsa.base.check.Check.check;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The records of all groups, in the order in which they were written, and an index for each group.
///
/// A record is one entry of a [SegmentedLog], which provides the checksums and the recovery from
/// torn writes. The index of that entry is the record's *sequence number*. One thread at a time may
/// write; any number may read.
final class Journal implements AutoCloseable {
    /// The journal is never truncated, so one term is enough.
    static final long TERM = 1;

    /// Reading one entry reads its whole record.
    private static final int RECORD_BYTES_MAX = 64 << 10;

    /// Bounds the latency of the first write in a batch.
    private static final int FRAME_BYTES_MAX = 8 << 20;

    private static final int READ_BYTES_MAX = 1 << 20;

    /// Reading this many records of other groups is cheaper than another read.
    private static final int GAP_RECORDS_MAX = 8;

    private final SegmentedLog log;
    private final int frameBytesMax;
    private final Map<Long, GroupIndex> groups = new ConcurrentHashMap<>();
    private long firstSequence;
    private volatile long lastSequence;
    private long liveBytes;

    private Journal(SegmentedLog log, int segmentBytes) {
        this.log = log;
        frameBytesMax = Math.min(FRAME_BYTES_MAX, segmentBytes / 2);
        firstSequence = log.recovery().log().firstIndex();
        lastSequence = firstSequence - 1;
    }

    /// Opens or creates the journal, and replays it.
    ///
    /// @throws CorruptLogException when durable data is corrupt
    static Journal open(Disk disk, int segmentBytes) throws IOException {
        var journal = new Journal(SegmentedLog.open(disk, segmentBytes), segmentBytes);
        try {
            journal.replay();
            return journal;
        } catch (IOException | RuntimeException failure) {
            journal.close();
            throw failure;
        }
    }

    private void replay() throws IOException {
        var end = log.recovery().log().lastIndex();
        while (lastSequence < end) {
            records(lastSequence + 1, end, READ_BYTES_MAX).forEach(this::apply);
        }
    }

    private void apply(GroupRecord record) {
        var sequence = lastSequence + 1;
        lastSequence = sequence;
        var index = groups.get(record.group());
        if (index == null) {
            index = new GroupIndex();
            groups.put(record.group(), index);
        } else {
            liveBytes -= index.liveBytes();
        }
        if (record.state() == null) {
            groups.remove(record.group());
        } else {
            index.apply(record.state(), record.entries(), sequence);
            liveBytes += index.liveBytes();
        }
    }

    List<String> repairs() {
        return log.repairs();
    }

    /// The groups that have a record and are not deleted, sorted.
    List<Long> groups() {
        return groups.keySet().stream().sorted().toList();
    }

    /// The index of a group. If it has no record, an empty one that never changes.
    GroupIndex index(long group) {
        var index = groups.get(group);
        return index == null ? new GroupIndex() : index;
    }

    // ---- Writing ----

    /// The most bytes of entries in a record with more than one.
    int recordBytesMax() {
        return Math.min(RECORD_BYTES_MAX, frameBytesMax / 2);
    }

    /// Whether records of this size on disk are appended atomically, with one fsync.
    boolean fitsInFrame(long bytes) {
        return bytes <= frameBytesMax;
    }

    /// An upper bound of the size on disk of a record, with the header and padding of its entry.
    static long diskBytes(GroupRecord record) {
        return record.bytes() + 64L;
    }

    /// Appends `records`, durably. If they do not [#fitsInFrame], a crash or a full disk may leave
    /// a prefix of them.
    void append(List<GroupRecord> records) throws IOException {
        var first = 0;
        var bytes = 0L;
        for (var i = 0; i < records.size(); i++) {
            var recordBytes = diskBytes(records.get(i));
            if (i > first && !fitsInFrame(bytes + recordBytes)) {
                appendFrame(records.subList(first, i), bytes);
                first = i;
                bytes = 0;
            }
            bytes += recordBytes;
        }
        if (!records.isEmpty()) {
            appendFrame(records.subList(first, records.size()), bytes);
        }
    }

    /// A single frame is not written at all if the disk is full, so any other may follow it.
    private void appendFrame(List<GroupRecord> records, long bytes) throws IOException {
        var buffer = ByteBuffer.allocate(Math.toIntExact(bytes));
        var entries = new ArrayList<Entry>(records.size());
        for (var record : records) {
            var start = buffer.position();
            record.put(buffer);
            var id = new EntryId(TERM, lastSequence + 1 + entries.size());
            var payload = buffer.slice(start, buffer.position() - start);
            entries.add(new Entry(id, Entry.Kind.COMMAND, payload));
        }
        log.write(new LogWrite(null, lastSequence, entries));
        records.forEach(this::apply);
    }

    /// Drops a group's entries up to `through` from its index. This becomes durable with its next
    /// record.
    void purge(long group, EntryId through) {
        var index = index(group);
        liveBytes -= index.liveBytes();
        index.purge(through);
        liveBytes += index.liveBytes();
    }

    // ---- Cleaning ----

    /// A record with the state of each group.
    List<GroupRecord> states() {
        return groups().stream().map(group -> GroupRecord.of(group, index(group).state())).toList();
    }

    long firstSequence() {
        return firstSequence;
    }

    long lastSequence() {
        return lastSequence;
    }

    /// An upper bound of the size on disk of everything that the groups still need.
    long liveBytes() {
        return liveBytes;
    }

    /// The size of the records that repeat the state of every group.
    long stateBytes() {
        return (long) groups.size() * GroupIndex.RECORD_OVERHEAD_BYTES;
    }

    /// See [SegmentedLog#sealedBytes].
    long sealedBytes() {
        return log.sealedBytes();
    }

    /// See [SegmentedLog#lastIndexToFree].
    long lastSequenceToFree(long bytes) {
        return log.lastIndexToFree(bytes);
    }

    /// Deletes the segments up to the one that ends with the record `sequence`.
    void deleteThrough(long sequence) throws IOException {
        log.purge(new EntryId(TERM, sequence));
        firstSequence = sequence + 1;
    }

    // ---- Reading ----

    /// The records from `first` to `last`: at least one, then as many as fit into `bytesMax`. None
    /// if the first is deleted.
    List<GroupRecord> records(long first, long last, long bytesMax) throws IOException {
        var records = new ArrayList<GroupRecord>();
        for (var entry : log.read(first, last, bytesMax)) {
            records.add(GroupRecord.read(entry.payload()));
        }
        return records;
    }

    /// See [io.balsa.raft.spi.LogStore#read].
    List<Entry> read(long group, long firstIndex, long lastIndex, long bytesMax)
            throws IOException {
        var sequences = index(group).sequences(firstIndex, lastIndex, bytesMax);
        while (true) {
            var entries = read(group, firstIndex, sequences);
            if (entries.size() == sequences.length) {
                return entries;
            }
            var moved = index(group).sequences(firstIndex, lastIndex, bytesMax);
            check(!Arrays.equals(moved, sequences), "only unused records are deleted");
            sequences = moved;
        }
    }

    /// Stops at the first record that the cleaner has deleted meanwhile.
    private List<Entry> read(long group, long firstIndex, long[] sequences) throws IOException {
        var entries = new ArrayList<Entry>(sequences.length);
        var window = List.<GroupRecord>of();
        var windowStart = 0L;
        for (var i = 0; i < sequences.length; i++) {
            if (sequences[i] < windowStart || sequences[i] >= windowStart + window.size()) {
                windowStart = sequences[i];
                window = records(windowStart, lastNearby(sequences, i), READ_BYTES_MAX);
                if (window.isEmpty()) {
                    break;
                }
            }
            var record = window.get((int) (sequences[i] - windowStart));
            check(record.group() == group, "an index points to records of its group");
            var held = record.entries();
            entries.add(held.get((int) (firstIndex + i - held.getFirst().id().index())));
        }
        return entries;
    }

    /// The last record that is worth reading together with `sequences[from]`.
    private static long lastNearby(long[] sequences, int from) {
        var last = sequences[from];
        for (var i = from + 1; i < sequences.length; i++) {
            if (sequences[i] < last || sequences[i] > last + GAP_RECORDS_MAX) {
                break;
            }
            last = sequences[i];
        }
        return last;
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
