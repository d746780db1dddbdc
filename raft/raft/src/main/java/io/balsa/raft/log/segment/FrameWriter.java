package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.base.DiskFile;
import io.balsa.raft.log.segment.Frame.FrameContent;
import io.balsa.raft.spi.Entry;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Writes frames: a batch of entries between two markers. A frame that fits into the buffer is one
/// write. A larger one is several, each durable before the next.
final class FrameWriter {
    /// Enough for the largest usual batch: 1 MiB of payload, with headers.
    private static final int BUFFER_BYTES_MAX = 2 << 20;

    /// If a frame needs several writes, they meet at a multiple of this, so that no sector is in
    /// two of them.
    private static final int PAGE_BYTES = 4096;

    private static final byte[] ZEROS = new byte[SLOT_BYTES];

    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private final byte[] copied = new byte[PAGE_BYTES];

    FrameWriter(int segmentBytes) {
        var bytes = LogFormat.alignedUp(segmentBytes, PAGE_BYTES);
        buffer = DiskFile.pages(Math.max(2 * PAGE_BYTES, Math.min(bytes, BUFFER_BYTES_MAX)));
    }

    /// Appends a frame. Durable when this returns.
    void write(Segment segment, FrameContent content) throws IOException {
        var bytes = Math.toIntExact(content.frameBytes());
        var end = segment.end() + bytes;
        var opening = FrameMarker.opening(segment.chain(), bytes, content);
        var target = new Target(segment.file(), segment.end());

        var chain = opening.put(buffer, target.slot(), segment.place(segment.end()));
        if (content.base() != null) {
            chain = RecordHeader.putBase(buffer, target.slot(), content.base(), chain);
        }
        for (var entry : content.entries()) {
            chain = putRecord(target, entry, chain);
        }
        var closing = opening.closing(chain);
        chain = closing.put(buffer, target.slot(), segment.place(end - SLOT_BYTES));
        target.flush();
        segment.advance(bytes, chain);
    }

    private int putRecord(Target target, Entry entry, int previous) throws IOException {
        var plain = entry.payload();
        var mask = ZeroSectorMask.choose(plain, target.offset() + SLOT_BYTES);
        var payload = mask == 0 ? plain : masked(plain, mask);
        var bytes = LogFormat.recordBytes(payload.remaining());
        if (!target.hasCapacity(bytes)) {
            var at = target.slot();
            RecordHeader.put(buffer, at, entry, previous, mask);
            return putInChunks(target, at, payload);
        }
        var at = target.place(bytes);
        clearLastSlot(at + bytes);
        RecordHeader.put(buffer, at, entry, previous, mask);
        buffer.put(at + SLOT_BYTES, payload, payload.position(), payload.remaining());
        return writeChecksum(at, at + bytes);
    }

    /// The rest of the last slot is padding.
    private void clearLastSlot(int end) {
        for (var at = end - SLOT_BYTES; at < end; at += Long.BYTES) {
            buffer.putLong(at, 0);
        }
    }

    /// Computes the checksum of the record in place, and writes it to the record's start.
    private int writeChecksum(int start, int end) {
        crc.reset();
        LogFormat.add(crc, buffer, start + Integer.BYTES, end);
        var sum = (int) crc.getValue();
        buffer.putInt(start, sum);
        return sum;
    }

    /// Writes a payload after its header at `at`, in several writes. The checksum is part of the
    /// first.
    private int putInChunks(Target target, int at, ByteBuffer payload) throws IOException {
        var padding = ByteBuffer.wrap(ZEROS, 0, -payload.remaining() & (SLOT_BYTES - 1));
        crc.reset();
        LogFormat.add(crc, buffer, at + Integer.BYTES, at + SLOT_BYTES);
        add(payload.duplicate());
        add(padding.duplicate());
        var sum = (int) crc.getValue();
        buffer.putInt(at, sum);

        target.put(payload.duplicate());
        target.put(padding);
        return sum;
    }

    private static ByteBuffer masked(ByteBuffer payload, int mask) {
        var copy = ByteBuffer.allocate(payload.remaining()).put(payload.duplicate()).flip();
        ZeroSectorMask.toggle(copy, mask);
        return copy;
    }

    /// For a buffer that is neither direct nor exposes its array, the JDK would allocate.
    private void add(ByteBuffer bytes) {
        if (bytes.isDirect() || bytes.hasArray()) {
            crc.update(bytes);
            return;
        }
        while (bytes.hasRemaining()) {
            var count = Math.min(bytes.remaining(), copied.length);
            bytes.get(copied, 0, count);
            crc.update(copied, 0, count);
        }
    }

    /// The position on disk to which the buffer will be written. Its bytes have the same position
    /// within a page as on disk, which saves a copy.
    private final class Target {
        private final DiskFile file;

        /// The position on disk of the buffer's first page.
        private int origin;

        /// The beginning of the next write in the buffer.
        private int start;

        Target(DiskFile file, int offset) {
            this.file = file;
            start = offset % PAGE_BYTES;
            origin = offset - start;
            buffer.clear().position(start);
        }

        int offset() {
            return origin + buffer.position();
        }

        boolean hasCapacity(int bytes) {
            return bytes <= buffer.remaining();
        }

        /// The position in the buffer for the next `bytes`, which must fit.
        int place(int bytes) {
            var at = buffer.position();
            buffer.position(at + bytes);
            return at;
        }

        /// The position in the buffer for the next slot. A slot is never split between two writes.
        int slot() throws IOException {
            if (!buffer.hasRemaining()) {
                flush();
            }
            return place(SLOT_BYTES);
        }

        void put(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                if (!buffer.hasRemaining()) {
                    flush();
                }
                var count = Math.min(bytes.remaining(), buffer.remaining());
                buffer.put(bytes.slice(bytes.position(), count));
                bytes.position(bytes.position() + count);
            }
        }

        void flush() throws IOException {
            var end = buffer.position();
            file.writeInPlace(origin + start, buffer.limit(end).position(start));
            origin += end;
            start = 0;
            buffer.clear();
        }
    }
}
