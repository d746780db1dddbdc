package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.Frame.FrameContent;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The segments of a log, from the first one that is needed to the one that is being written.
final class SegmentChain implements AutoCloseable {
    private final Disk disk;
    private final int segmentBytes;
    private final List<Segment> segments = new ArrayList<>();

    /// @param segmentBytes the size of new segments
    SegmentChain(Disk disk, int segmentBytes) {
        this.disk = disk;
        this.segmentBytes = segmentBytes;
    }

    Disk disk() {
        return disk;
    }

    void add(Segment segment) {
        segments.add(segment);
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    Segment first() {
        return segments.getFirst();
    }

    /// The segment that is being written.
    Segment last() {
        return segments.getLast();
    }

    /// The segments before the one that is being written.
    List<Segment> sealed() {
        return segments.subList(0, segments.size() - 1);
    }

    /// Chooses as much of `content` as fits into the next frame, rolling to a new segment if
    /// necessary. That is all of it, or as many entries as fit into a segment.
    FrameContent reserve(FrameContent content, EntryId lastEntry) throws IOException {
        var bytes = content.frameBytes();
        if (bytes <= last().freeBytes()) {
            announceNext();
            return content;
        }
        var smallest = content.first(1).frameBytes();
        var segmentCapacity = segmentBytes - Segment.OVERHEAD_BYTES;
        if (bytes <= segmentCapacity || smallest > last().freeBytes()) {
            roll(Math.max(Math.min(bytes, segmentCapacity), smallest), lastEntry);
        }
        return content.fitting(last().freeBytes());
    }

    /// Lets the disk prepare the next segment while the second half of this one fills.
    private void announceNext() {
        var share = 1 - 2.0 * last().freeBytes() / last().bytes();
        if (share > 0) {
            disk.prepare(segmentBytes, share);
        }
    }

    /// Rolls to a new segment with space for a frame of `frameBytes`.
    private void roll(long frameBytes, EntryId lastEntry) throws IOException {
        var full = last();
        segments.add(Segment.create(disk, full.next(lastEntry, segmentBytes, frameBytes)));
        full.seal();
    }

    /// Deletes the segments before `first`. Reads in progress can finish.
    void deleteBefore(Segment first) throws IOException {
        while (first().number() < first.number()) {
            var unused = segments.removeFirst();
            disk.delete(unused.file().name());
            unused.retire();
        }
    }

    @Override
    public void close() throws IOException {
        for (var segment : segments) {
            segment.file().close();
        }
    }
}
