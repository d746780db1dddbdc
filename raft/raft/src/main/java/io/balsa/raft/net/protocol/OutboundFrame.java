package io.balsa.raft.net.protocol;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;

import io.balsa.raft.transport.v1.Wire;
import io.netty.buffer.ByteBuf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A frame with its payloads, which are not copied before it is written. Any thread may write it,
/// any number of times.
///
/// A protobuf message may be written in parts: here first the frame without payloads, then the
/// payloads and the checksum.
public final class OutboundFrame {
    private static final int PAYLOADS = Wire.Frame.PAYLOADS_FIELD_NUMBER;

    private final Wire.Frame head;
    private final List<ByteBuffer> payloads;
    private final long payloadBytes;

    /// @param head the frame without payloads and checksum
    public OutboundFrame(Wire.Frame head, List<ByteBuffer> payloads) {
        this.head = head;
        this.payloads = payloads;
        var sum = 0L;
        for (var payload : payloads) {
            sum += payload.remaining();
        }
        this.payloadBytes = sum;
    }

    /// The size on the wire.
    public long bytes() {
        return prefixBytes() + payloadBytes + FrameChecksum.FIELD_BYTES;
    }

    /// Appends the frame to `out`, which must not be a composite buffer.
    public void writeTo(ByteBuf out) {
        var size = Math.toIntExact(bytes());
        var start = out.ensureWritable(size).writerIndex();
        fill(out.writerIndex(start + size).nioBuffer(start, size));
    }

    /// The frame as it is on the wire.
    public byte[] toByteArray() {
        var bytes = new byte[Math.toIntExact(bytes())];
        fill(ByteBuffer.wrap(bytes));
        return bytes;
    }

    private void fill(ByteBuffer target) {
        var start = target.position();
        var end = target.put(prefix()).position();
        for (var payload : payloads) {
            target.put(end, payload, payload.position(), payload.remaining());
            end += payload.remaining();
        }
        FrameChecksum.seal(target.position(start));
    }

    /// The head, and the tag and the length of the payloads.
    private byte[] prefix() {
        var prefix = new byte[prefixBytes()];
        try {
            var out = CodedOutputStream.newInstance(prefix);
            head.writeTo(out);
            if (payloadBytes > 0) {
                out.writeTag(PAYLOADS, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                out.writeUInt64NoTag(payloadBytes);
            }
            return prefix;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private int prefixBytes() {
        return head.getSerializedSize()
                + (payloadBytes > 0
                        ? CodedOutputStream.computeUInt64Size(PAYLOADS, payloadBytes)
                        : 0);
    }
}
