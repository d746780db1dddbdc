package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SECTOR_BYTES;
import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Scans a segment, and decides whether unreadable data is a torn write or corruption.
///
/// Each write is durable before the next begins, so only the last one before a crash can be torn.
/// Unwritten data is zero. So an unreadable region is a torn write only if part of it is missing
/// and nothing follows it. Everything else is corruption. docs/internals/log-format.md has the full
/// proof.
final class SegmentScan {
    /// How a segment ends.
    enum Ending {
        /// Nothing follows the last frame.
        OPEN,
        /// It is full, and another segment follows.
        SEALED,
        /// The last write is torn.
        TORN
    }

    private final Segment segment;
    private final FileWindow window;
    private Ending ending = Ending.OPEN;
    private int contentEnd;
    private boolean isTornMark;

    SegmentScan(Segment segment) {
        this.segment = segment;
        this.window = new FileWindow(segment.file(), segment.bytes());
    }

    /// Reads the next frame, and advances `segment` past it. Null if there are no more.
    ///
    /// @throws CorruptLogException when durable data is corrupt
    @Nullable Frame next() throws IOException {
        if (segment.bytes() - segment.end() < SLOT_BYTES) {
            return null;
        }
        var mark = FrameMarker.at(window.slot(segment.end()), segment.place(segment.end()));
        if (mark == null) {
            classifyUnreadableMark();
            return null;
        }
        if (mark.previous() != segment.chain()) {
            throw corruption("the checksum chain is broken");
        }
        return switch (mark.kind()) {
            case SEAL -> sealed();
            case OPENING -> frame(mark);
            case CLOSING -> throw corruption("a closing marker has no opening marker");
        };
    }

    private @Nullable Frame sealed() {
        segment.advance(SLOT_BYTES, segment.chain());
        ending = Ending.SEALED;
        return null;
    }

    private @Nullable Frame frame(FrameMarker opening) throws IOException {
        if (opening.frameBytes() < 2 * SLOT_BYTES || opening.frameBytes() > segment.freeBytes()) {
            throw corruption("invalid frame size of %,d bytes".formatted(opening.frameBytes()));
        }
        var frame = Frame.read(window, segment, opening);
        if (frame != null) {
            segment.advance(opening.frameBytes(), frame.chain());
        } else {
            classifyUnreadableFrame(opening);
        }
        return frame;
    }

    /// The size of the frame is known. It is a torn write if part of it is missing and nothing
    /// follows.
    private void classifyUnreadableFrame(FrameMarker opening) throws IOException {
        var end = segment.end() + opening.frameBytes();
        contentEnd = window.contentEnd(segment.end(), segment.bytes());
        if (contentEnd > end) {
            throw corruption("a frame is corrupt: it is unreadable and more data follows it");
        }
        if (!hasHole(segment.end(), end)) {
            throw corruption("a frame is corrupt: it is unreadable although fully written");
        }
        ending = Ending.TORN;
    }

    /// A frame ends with a byte that is not zero. Each of its sectors has so many set bits that a
    /// flipped one cannot make it look empty.
    private boolean hasHole(int offset, int end) throws IOException {
        if (window.slot(end - SLOT_BYTES).get(SLOT_BYTES - 1) == 0) {
            return true;
        }
        for (var at = offset; at < end; at = nextSector(at)) {
            if (window.isEmpty(at, Math.min(end, nextSector(at)))) {
                return true;
            }
        }
        return false;
    }

    private static int nextSector(int offset) {
        return (offset | (SECTOR_BYTES - 1)) + 1;
    }

    private void classifyUnreadableMark() throws IOException {
        var offset = segment.end();
        contentEnd = window.contentEnd(offset, segment.bytes());
        if (contentEnd == offset) {
            return;
        }
        if (!window.isEmpty(offset, offset + SLOT_BYTES)) {
            if (contentEnd > offset + SLOT_BYTES) {
                throw corruption("a frame marker is corrupt");
            }
            isTornMark = true;
        } else {
            classifyMissingMark(offset);
        }
        ending = Ending.TORN;
    }

    /// The marker is missing entirely. In a torn write, its sector was never written, and
    /// everything after it belongs to the same frame.
    private void classifyMissingMark(int offset) throws IOException {
        if (!window.isEmpty(offset, Math.min(nextSector(offset), segment.bytes()))) {
            throw corruption(
                    "a frame marker is missing although the rest of its sector is present");
        }
        for (var at = offset + SLOT_BYTES; at < contentEnd; at += SLOT_BYTES) {
            var mark = FrameMarker.at(window.slot(at), segment.place(at));
            if (mark != null && !isEndOfThisFrame(mark, at + SLOT_BYTES)) {
                throw corruption(
                        "a frame is missing although offset %,d holds a later one".formatted(at));
            }
        }
    }

    private boolean isEndOfThisFrame(FrameMarker mark, int end) {
        return mark.kind() == FrameMarker.Kind.CLOSING
                && end == contentEnd
                && end - mark.frameBytes() == segment.end();
    }

    /// Skips to the next frame after corruption. A marker is valid only at its position, so no
    /// payload is mistaken for one. Returns the marker, or null if no frame follows.
    @Nullable FrameMarker skipCorruption() throws IOException {
        for (var at = segment.end() + SLOT_BYTES;
                at <= segment.bytes() - SLOT_BYTES;
                at += SLOT_BYTES) {
            var mark = FrameMarker.at(window.slot(at), segment.place(at));
            if (mark != null && mark.kind() == FrameMarker.Kind.OPENING) {
                segment.advance(at - segment.end(), mark.previous());
                return mark;
            }
        }
        return null;
    }

    /// How the segment ends. Valid when there are no more frames.
    Ending ending() {
        return ending;
    }

    /// Whether only part of one marker was written.
    boolean isTornMark() {
        return isTornMark;
    }

    /// Zeroes the remains of a torn write, so that the next write finds zeros. The marker is zeroed
    /// last: after a crash in between, it still identifies the write as torn.
    ///
    /// @return the number of bytes removed
    int cut() throws IOException {
        var afterMark = segment.end() + SLOT_BYTES;
        zero(afterMark, contentEnd);
        zero(segment.end(), afterMark);
        ending = Ending.OPEN;
        return contentEnd - segment.end();
    }

    private void zero(int offset, int end) throws IOException {
        var zeros = ByteBuffer.allocate(Math.min(1 << 20, Math.max(0, end - offset)));
        for (var at = offset; at < end; at += zeros.limit()) {
            zeros.clear().limit(Math.min(zeros.capacity(), end - at));
            segment.file().write(at, zeros);
        }
    }

    /// A copy of the original payload, without its mask.
    ByteBuffer payload(RecordHeader header, int offset) throws IOException {
        var payload = window.copy(offset + SLOT_BYTES, header.payloadBytes());
        ZeroSectorMask.toggle(payload, header.mask());
        return payload;
    }

    /// Corruption at the current position.
    CorruptLogException corruption(String what) {
        return LogFormat.corruption(segment.file().name(), segment.end(), what);
    }
}
