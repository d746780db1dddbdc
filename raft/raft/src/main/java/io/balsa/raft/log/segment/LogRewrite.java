package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.Frame.FrameContent;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/// A new log that takes the place of a closed one, intact or corrupt. The ballot stays. Not
/// thread-safe.
///
/// The new segments are written under other names, and renamed from the last to the first. The base
/// moves to them last. So after a crash in between, the log is corrupt but has the new end, and no
/// old entry is gone.
public final class LogRewrite implements Closeable {
    private static final String DRAFT = ".draft";

    private final Disk disk;
    private final int segmentBytes;
    private final FrameWriter writer;
    private final SegmentHeader first;
    private Segment segment;
    private EntryId last;

    /// @param base the new log begins after it. A snapshot must cover it
    public LogRewrite(Disk disk, int segmentBytes, EntryId base) throws IOException {
        this.disk = disk;
        this.segmentBytes = segmentBytes;
        this.last = base;
        deleteDrafts();
        var number = SegmentCheck.files(disk).stream().mapToLong(Segment::numberOf).max().orElse(0);
        first = new SegmentHeader(number + 1, 0, base, segmentBytes);
        writer = new FrameWriter(segmentBytes);
        segment = create(first);
    }

    /// Whether the log has the ballot that a rewrite keeps.
    public static boolean hasBallot(Disk disk) throws IOException {
        if (!BallotFile.exists(disk)) {
            return false;
        }
        try (var ballots = BallotFile.open(disk)) {
            ballots.repair();
            return !Ballot.UNKNOWN.equals(ballots.ballot().lost());
        } catch (CorruptLogException e) {
            return false;
        }
    }

    private Segment create(SegmentHeader header) throws IOException {
        return Segment.create(disk, Segment.name(header.number()) + DRAFT, header);
    }

    /// Appends the next consecutive entries.
    public void append(List<Entry> entries) throws IOException {
        for (var left = new FrameContent(null, last.index() + 1, entries); !left.isEmpty(); ) {
            var smallest = left.first(1).frameBytes();
            if (smallest > segment.freeBytes()) {
                var full = segment;
                segment = create(full.next(last, segmentBytes, smallest));
                try (var unused = full.file()) {
                    full.seal();
                }
            }
            var frame = left.fitting(segment.freeBytes());
            writer.write(segment, frame);
            last = frame.entries().getLast().id();
            left = left.after(frame.entries().size());
        }
    }

    /// Makes it the log. The old segments are deleted when that has been opened and verified.
    public void finish() throws IOException {
        try (var ballots = BallotFile.open(disk)) {
            var ballot = ballots.ballot();
            if (ballot.term() < last.term()) {
                ballots.write(new Ballot(last.term(), null, ballot.unproven(), ballot.lost()));
            }
        }
        for (var number = segment.number(); number >= first.number(); number--) {
            disk.rename(Segment.name(number) + DRAFT, Segment.name(number));
        }
        LogBaseFile.replace(disk, new LogBaseFile.Base(first.number(), 0, first.lastEntry()));
    }

    private void deleteDrafts() throws IOException {
        for (var name : disk.list()) {
            if (name.endsWith(DRAFT) && Segment.isName(name.replace(DRAFT, ""))) {
                disk.delete(name);
            }
        }
    }

    /// Abandons it, unless it is finished.
    @Override
    public void close() throws IOException {
        segment.file().close();
        deleteDrafts();
    }
}
