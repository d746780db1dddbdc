package io.balsa.raft.transport.protocol;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;

import io.balsa.raft.transport.v1.Wire.Frame;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/// A reusable buffer for encoding frames, one after the other. Not thread-safe.
public final class ScratchBuffer {
    /// Enough to write most frames in one chunk. Larger ones are written in several.
    private static final int USUAL_BYTES = 256 << 10;

    /// Space for a tag with a length, and a checksum.
    private static final int BYTES_MIN = 16;

    private static final int PAYLOADS = Frame.PAYLOADS_FIELD_NUMBER;

    private final byte[] bytes;
    private final ByteBuffer view;
    private final CRC32C checksum = new CRC32C();
    private int filled;

    public ScratchBuffer(int bytes) {
        this.bytes = new byte[Math.max(BYTES_MIN, bytes)];
        this.view = ByteBuffer.wrap(this.bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// The buffer of an event loop.
    public static ScratchBuffer usual() {
        return new ScratchBuffer(USUAL_BYTES);
    }

    /// A buffer for one frame of this size.
    static ScratchBuffer forOne(long bytes) {
        return new ScratchBuffer((int) Math.min(USUAL_BYTES, bytes));
    }

    /// The size of the payload field's tag and length.
    static int lengthBytes(int payloadBytes) {
        return payloadBytes == 0
                ? 0
                : CodedOutputStream.computeTagSize(PAYLOADS)
                        + CodedOutputStream.computeUInt32SizeNoTag(payloadBytes);
    }

    /// Begins a frame: everything before its payloads.
    void begin(Frame head, int payloadBytes, OutputStream out) throws IOException {
        checksum.reset();
        var headBytes = head.getSerializedSize() + lengthBytes(payloadBytes);
        var fits = headBytes <= bytes.length;
        var coded =
                fits
                        ? CodedOutputStream.newInstance(bytes, 0, headBytes)
                        : CodedOutputStream.newInstance(new CheckedOutputStream(out, checksum));
        head.writeTo(coded);
        if (payloadBytes > 0) {
            coded.writeTag(PAYLOADS, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            coded.writeUInt32NoTag(payloadBytes);
        }
        coded.flush();
        filled = fits ? headBytes : 0;
    }

    void put(ByteBuffer payload, OutputStream out) throws IOException {
        var from = payload.position();
        while (from < payload.limit()) {
            if (filled == bytes.length) {
                drain(out);
            }
            var length = Math.min(bytes.length - filled, payload.limit() - from);
            payload.get(from, bytes, filled, length);
            filled += length;
            from += length;
        }
    }

    private void drain(OutputStream out) throws IOException {
        checksum.update(bytes, 0, filled);
        out.write(bytes, 0, filled);
        filled = 0;
    }

    /// Ends the frame with its checksum.
    void end(OutputStream out) throws IOException {
        if (filled + FrameChecksum.FIELD_BYTES > bytes.length) {
            drain(out);
        }
        checksum.update(bytes, 0, filled);
        FrameChecksum.put((int) checksum.getValue(), view, filled);
        out.write(bytes, 0, filled + FrameChecksum.FIELD_BYTES);
    }
}
