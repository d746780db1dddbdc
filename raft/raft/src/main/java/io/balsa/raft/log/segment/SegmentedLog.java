package io.balsa.raft.log.segment;

import static io.balsa.base.check.Check.check;

import io.balsa.base.Disk;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.segment.Frame.FrameContent;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/// The durable [LogStore]: a write-ahead log in preallocated, zero-filled segments on a [Disk].
///
/// A write is appended as a *frame*: its entries between two markers. The CRC32C of every marker
/// and record covers that of its predecessor, also across segments. The ballot and the log's base
/// are in small files that hold two copies each. docs/internals/log-format.md has the format and
/// the proofs.
///
/// **Invariants**
///
/// - Every disk write is durable before the next begins, so only the last one can be torn.
/// - Everything after the end of the log is zero, and no written sector of a frame is.
/// - Frames are never rewritten. A truncation or reset is a frame that supersedes earlier ones, so
///   it is atomic with the entries that come with it.
/// - The ballot of a write is durable before its entries. The base is durable before a segment is
///   deleted. Purging deletes whole segments only, so purged entries may linger.
///
/// **Threads.** One thread at a time may call [#write] or [#purge]; it owns the write position, the
/// ballot and base files and the list of segments. Any number of threads may [#read] concurrently.
/// Readers share only the synchronized [EntryIndex], which learns of a frame once it is durable,
/// and the reference counts that keep a deleted [Segment] open until its last reader is done. They
/// hold no index lock during I/O.
///
/// **Crashes.** [#open] replays every frame. An unreadable last frame with an unwritten part is a
/// torn write: it was never acknowledged, and is zeroed. Anything else unreadable is corruption:
/// [CorruptLogException], with nothing changed (see [#replace]). A write that fits into a segment
/// is one frame, which survives entirely or not at all; its ballot may survive alone. Of a larger
/// write, the truncation and a prefix of the entries may survive. An interrupted roll is undone,
/// and an interrupted purge is completed if its base was written.
///
/// **Failures.** If there is no space for the next segment, a write fails with a
/// [DiskFullException]: retry the same write before any other. After any other I/O failure, all
/// further writes and purges fail, because a retried fsync cannot be trusted.
public final class SegmentedLog implements LogStore {
    /// The default size of a segment. A larger entry gets a larger segment.
    public static final int SEGMENT_BYTES = 64 << 20;

    /// The size of a segment must be a multiple of this.
    public static final int PAGE_BYTES = 4096;

    /// The largest size of a segment, unless a single entry needs more.
    public static final int SEGMENT_BYTES_MAX = 1 << 30;

    private final BallotFile ballots;
    private final LogBaseFile bases;
    private final SegmentChain segments;
    private final FrameWriter writer;
    private final EntryIndex index;
    private final RecoveredLog recovery;
    private final List<String> repairs;
    private final TermStarts terms;
    private @Nullable Throwable failure;
    private @Nullable PartialWrite partial;

    /// A write that a full disk has interrupted. To repeat all of it would waste the freed space.
    private record PartialWrite(FrameContent whole, FrameContent left) {}

    private SegmentedLog(
            BallotFile ballots,
            LogBaseFile bases,
            SegmentChain segments,
            FrameWriter writer,
            LogRecovery log) {
        this.ballots = ballots;
        this.bases = bases;
        this.segments = segments;
        this.writer = writer;
        this.index = log.index();
        this.recovery = log.recovery(ballots.ballot());
        this.repairs = List.copyOf(log.repairs());
        this.terms = log.terms();
    }

    /// Whether there is a log on `disk`, intact or corrupt.
    public static boolean exists(Disk disk) throws IOException {
        return BallotFile.exists(disk) || disk.list().stream().anyMatch(Segment::isName);
    }

    /// Opens the log on `disk`, or creates one on an empty disk.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when durable data is corrupt; nothing is
    ///   changed then
    public static SegmentedLog open(Disk disk) throws IOException {
        return open(disk, SEGMENT_BYTES);
    }

    /// Opens the log on `disk`, or creates one on an empty disk, with another segment size.
    ///
    /// @param segmentBytes the size of new segments, a multiple of 4 KiB
    public static SegmentedLog open(Disk disk, int segmentBytes) throws IOException {
        if (segmentBytes < PAGE_BYTES
                || segmentBytes > SEGMENT_BYTES_MAX
                || segmentBytes % PAGE_BYTES != 0) {
            throw new IllegalArgumentException(
                    ("the segment size must be a multiple of 4 KiB and at most 1 GiB,"
                                    + " got %,d bytes")
                            .formatted(segmentBytes));
        }
        UnusableMarkerFile.check(disk);
        var segments = new SegmentChain(disk, segmentBytes);
        BallotFile ballots = null;
        LogBaseFile bases = null;
        try {
            var isNew = !BallotFile.exists(disk);
            if (isNew) {
                create(disk, segmentBytes);
            }
            ballots = BallotFile.open(disk);
            bases = LogBaseFile.open(disk);
            var log = new LogRecovery(disk, bases.base(), segments);
            log.run(isNew);
            if (ballots.repair()) {
                log.repairs().add("ballot: restored one copy from the other");
            }
            if (bases.repair()) {
                log.repairs().add("base: restored one copy from the other");
            }
            log.deletePurged();
            return new SegmentedLog(ballots, bases, segments, new FrameWriter(segmentBytes), log);
        } catch (IOException | RuntimeException failure) {
            closeAll(failure, ballots, bases, segments);
            throw failure;
        }
    }

    /// The ballot is created last. So if it exists, the first segment was complete. Without it, the
    /// disk contains at most the remains of an earlier attempt to create the log.
    private static void create(Disk disk, int segmentBytes) throws IOException {
        var first = Segment.name(1);
        for (var name : disk.list()) {
            if (Segment.isName(name)
                    && !(name.equals(first) && LogRecovery.isUnused(disk, first))) {
                throw LogFormat.corruption(name, 0, "the log exists but its ballot is missing");
            }
        }
        disk.delete(first);
        createFirstSegment(disk, segmentBytes);
        BallotFile.create(disk).close();
    }

    private static void createFirstSegment(Disk disk, int segmentBytes) throws IOException {
        var header = new SegmentHeader(1, 0, EntryId.NONE, segmentBytes);
        Segment.create(disk, header).file().close();
    }

    /// The last entry of a corrupt log, or [io.balsa.raft.model.Ballot#UNKNOWN] if its end is
    /// corrupt too. Changes nothing.
    public static EntryId lastEntryOfCorrupt(Disk disk) throws IOException {
        return CorruptLogEnd.of(disk);
    }

    /// Replaces a corrupt log with an empty one, and quarantines its files. The ballot first
    /// records that the member has lost data, so after a crash in between, the log is either still
    /// corrupt or new.
    ///
    /// @param segmentBytes the size of new segments
    /// @throws io.balsa.raft.spi.CorruptLogException when the log is marked unusable, whether
    ///   corrupt or not
    public static void replace(Disk disk, int segmentBytes) throws IOException {
        UnusableMarkerFile.check(disk);
        BallotFile.recordCorruption(disk, CorruptLogEnd.of(disk));
        QuarantinedFiles.quarantine(disk, name -> Segment.isName(name) || LogBaseFile.isName(name));
        createFirstSegment(disk, segmentBytes);
    }

    private static void closeAll(Exception failure, @Nullable AutoCloseable... files) {
        for (var file : files) {
            try {
                if (file != null) {
                    file.close();
                }
            } catch (Exception suppressed) {
                failure.addSuppressed(suppressed);
            }
        }
    }

    @Override
    public RecoveredLog recovery() {
        return recovery;
    }

    @Override
    public List<String> repairs() {
        return repairs;
    }

    @Override
    public void write(LogWrite write) throws IOException {
        checkUsable();
        checkFits(write);
        try {
            if (write.ballot() != null) {
                ballots.write(write.ballot());
            }
            var content = FrameContent.of(write);
            if (write.keepThrough() < terms.lastEntry().index() || !content.isEmpty()) {
                append(content);
            }
            if (write.reset() != null) {
                deleteThrough(write.reset().index());
            }
        } catch (DiskFullException full) {
            throw full;
        } catch (IOException | RuntimeException | Error failed) {
            failure = failed;
            throw failed;
        }
    }

    private void checkUsable() throws IOException {
        if (failure != null) {
            throw new IOException(
                    "the log accepts no more writes after an earlier write failure", failure);
        }
    }

    private void checkFits(LogWrite write) {
        check(
                write.keepThrough() >= terms.base().index()
                        && (write.reset() != null
                                || write.keepThrough() <= terms.lastEntry().index()),
                "a write keeps only existing entries");
        var index = write.keepThrough();
        var term = write.reset() == null ? terms.termAt(index) : write.reset().term();
        for (var entry : write.entries()) {
            index++;
            check(entry.id().index() == index, "entries are contiguous");
            check(entry.id().term() >= term, "terms never decrease within a log");
            check(
                    entry.payloadBytes() <= LogFormat.PAYLOAD_BYTES_MAX,
                    "a payload has at most 1 GiB");
            term = entry.id().term();
        }
    }

    /// Writes `content` in as few frames as possible.
    private void append(FrameContent content) throws IOException {
        var left = partial != null && partial.whole.equals(content) ? partial.left : content;
        do {
            var frame = segments.reserve(left, terms.lastEntry());
            var offset = segments.last().end() + frame.entriesOffset();
            writer.write(segments.last(), frame);
            note(frame, offset);
            left = left.after(frame.entries().size());
            partial = left.isEmpty() ? null : new PartialWrite(content, left);
        } while (!left.isEmpty());
    }

    private void note(FrameContent frame, int offset) {
        if (frame.base() != null) {
            index.reset(frame.base().index());
            terms.reset(frame.base());
        } else {
            terms.truncateAfter(frame.nextIndex() - 1);
        }
        index.replace(segments.last(), offset, frame.nextIndex(), frame.payloadBytes());
        frame.entries().forEach(entry -> terms.append(entry.id()));
    }

    @Override
    public void purge(EntryId through) throws IOException {
        checkUsable();
        if (through.index() <= terms.base().index()) {
            return;
        }
        check(
                through.index() <= terms.lastEntry().index()
                        && through.term() == terms.termAt(through.index()),
                "a purge names an entry of the log");
        try {
            deleteThrough(through.index());
        } catch (IOException | RuntimeException | Error failed) {
            failure = failed;
            throw failed;
        }
    }

    /// The size of the full segments, which a purge can delete. Only the writer may call this.
    public long sealedBytes() {
        var bytes = 0L;
        for (var segment : segments.sealed()) {
            bytes += segment.bytes();
        }
        return bytes;
    }

    /// The index through which a purge deletes at least one entry and `bytes` of full segments, or
    /// else all of them. Only the writer may call this.
    public long lastIndexToFree(long bytes) {
        var freed = 0L;
        for (var segment : segments.sealed()) {
            var before = index.firstIndexFrom(segment) - 1;
            if (freed >= bytes && before > terms.base().index()) {
                return before;
            }
            freed += segment.bytes();
        }
        return index.firstIndexFrom(segments.last()) - 1;
    }

    /// Deletes the segments without entries after `lastIndex`, after the new beginning of the log
    /// is durable. The log then begins after the last entry before the remaining segments, since
    /// segments are deleted as a whole.
    private void deleteThrough(long lastIndex) throws IOException {
        var holder = index.firstSegmentAfter(lastIndex);
        var first = holder == null ? segments.last() : holder;
        if (first == segments.first()) {
            return;
        }
        var baseIndex = index.firstIndexFrom(first) - 1;
        var base = new EntryId(terms.termAt(baseIndex), baseIndex);
        bases.write(new LogBaseFile.Base(first.number(), first.header().previous(), base));
        index.purgeBefore(first);
        terms.purgeThrough(baseIndex);
        segments.deleteBefore(first);
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return index.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        UnusableMarkerFile.write(segments.disk(), reason);
    }

    @Override
    public void close() throws IOException {
        ballots.close();
        bases.close();
        segments.close();
    }
}
