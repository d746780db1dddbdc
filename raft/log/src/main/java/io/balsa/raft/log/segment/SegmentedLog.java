package io.balsa.raft.log.segment;

import static io.balsa.raft.core.Check.check;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.DiskFullException;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.RecoveredLog;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.QuarantinedFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/// The durable [LogStore]. It writes frames into segments of fixed size on a [Disk]. Each entry has
/// a CRC32C that includes that of the entry before. docs/internals/log-format.md describes the
/// format, and proves that after a crash the log is as before or as after the last write.
///
/// A write that fits into a segment is one frame, and after a crash it is there completely or not
/// at all. A larger write is several frames, and after a crash only its drop and the first of its
/// entries may be there. If the disk is too full for the next segment, a write fails with a
/// [DiskFullException]. Repeat the same write later; nothing else may be written before it.
///
/// Purging deletes whole segments. Purged entries stay as long as another entry in their segment is
/// needed.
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

    /// Is there a log on `disk`, sound or damaged?
    public static boolean exists(Disk disk) throws IOException {
        return BallotFile.exists(disk) || disk.list().stream().anyMatch(Segment::isName);
    }

    /// Opens the log on `disk`, or creates one on an empty disk.
    ///
    /// @throws CorruptLogException when something that was durable is damaged; nothing is changed
    ///   then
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
                    "a segment has a multiple of 4 KiB, at most 1 GiB, not %,d bytes"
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
                log.repairs().add("ballot: wrote one copy again from the other");
            }
            if (bases.repair()) {
                log.repairs().add("base: wrote one copy again from the other");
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
                throw LogFormat.corruption(name, 0, "there is a log here, and no ballot");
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

    /// Begins a new log where the present one is damaged, and sets its files aside. The ballot says
    /// from now on that the member has lost something. This is on disk first, so after a crash in
    /// between, the log is still damaged, or new.
    ///
    /// @param segmentBytes the size of new segments
    /// @throws CorruptLogException when the log must not be used any more, damaged or not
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
            throw new IOException("an earlier write failed, so this log takes no more", failure);
        }
    }

    private void checkFits(LogWrite write) {
        check(
                write.keepThrough() >= terms.base().index()
                        && (write.reset() != null
                                || write.keepThrough() <= terms.lastEntry().index()),
                "a write keeps entries that are there");
        var index = write.keepThrough();
        var term = write.reset() == null ? terms.termAt(index) : write.reset().term();
        for (var entry : write.entries()) {
            index++;
            check(entry.id().index() == index, "entries follow each other without a hole");
            check(entry.id().term() >= term, "terms never fall within a log");
            check(
                    entry.payloadBytes() <= LogFormat.PAYLOAD_BYTES_MAX,
                    "a payload has at most 1 GiB");
            term = entry.id().term();
        }
    }

    /// Writes `content` in as few frames as possible.
    private void append(FrameContent content) throws IOException {
        var left = content;
        do {
            var frame = segments.reserve(left, terms.lastEntry());
            var offset = segments.last().end() + frame.entriesOffset();
            writer.write(segments.last(), frame);
            note(frame, offset);
            left = left.after(frame.entries().size());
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
