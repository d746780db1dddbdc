package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Finds the last entry of a log that is corrupt somewhere before it. The last frame identifies
/// that entry, and can be read without the frames before it.
final class CorruptLogEnd {
    private final Segment segment;
    private final FileWindow window;

    private CorruptLogEnd(Segment segment) {
        this.segment = segment;
        window = new FileWindow(segment.file(), segment.bytes());
    }

    /// The last entry, or [Ballot#UNKNOWN] if the end of the log is also corrupt.
    static EntryId of(Disk disk) throws IOException {
        var isLast = true;
        for (var name : disk.list().reversed()) {
            if (Segment.isName(name)) {
                try (var file = disk.open(name)) {
                    var entry = new CorruptLogEnd(open(file)).lastEntry(isLast);
                    if (entry != null) {
                        return entry;
                    }
                } catch (CorruptLogException e) {
                    return Ballot.UNKNOWN;
                }
                isLast = false;
            }
        }
        return Ballot.UNKNOWN;
    }

    /// The segment in `file`, whatever its position in the log.
    static Segment open(DiskFile file) throws IOException {
        var header = headerOf(file);
        if (header.bytes() != file.size()) {
            throw LogFormat.corruption(file.name(), file.size(), "the file is truncated");
        }
        return new Segment(header, file);
    }

    /// The name and the first marker stand in for a corrupt header. A marker is valid only in the
    /// segment that it was written to.
    private static SegmentHeader headerOf(DiskFile file) throws IOException {
        try {
            return SegmentHeader.read(file);
        } catch (CorruptLogException corrupt) {
            var number = Segment.numberOf(file.name());
            var slot = ByteBuffer.allocate(SLOT_BYTES);
            file.read(SegmentHeader.BYTES, slot);
            var first =
                    FrameMarker.at(
                            slot.clear(), new FrameMarker.Place(number, SegmentHeader.BYTES));
            if (first == null || file.size() % SegmentedLog.PAGE_BYTES != 0) {
                throw corrupt;
            }
            return new SegmentHeader(
                    number, first.previous(), EntryId.NONE, Math.toIntExact(file.size()));
        }
    }

    /// The last entry at the end of this segment. Null if it was never used: the previous segment
    /// has it then.
    ///
    /// @param isLast whether no segment follows; a seal then means that one is missing
    private @Nullable EntryId lastEntry(boolean isLast) throws IOException {
        var end = window.contentEnd(SegmentHeader.BYTES, segment.bytes());
        var mark = markBefore(end);
        if (mark != null && mark.kind() == FrameMarker.Kind.SEAL && !isLast) {
            end -= SLOT_BYTES;
            mark = markBefore(end);
        }
        if (end == SegmentHeader.BYTES) {
            return null;
        }
        if (mark == null || mark.kind() != FrameMarker.Kind.CLOSING) {
            return Ballot.UNKNOWN;
        }
        segment.advance(end - mark.frameBytes() - segment.end(), 0);
        var opening = markAt(segment.end());
        var frame = opening == null ? null : Frame.read(window, segment, opening);
        return frame == null || frame.records().isEmpty()
                ? Ballot.UNKNOWN
                : frame.records().getLast().id();
    }

    private @Nullable FrameMarker markBefore(int end) throws IOException {
        return end == SegmentHeader.BYTES ? null : markAt(end - SLOT_BYTES);
    }

    private @Nullable FrameMarker markAt(int offset) throws IOException {
        return FrameMarker.at(window.slot(offset), segment.place(offset));
    }
}
