package io.balsa.raft.transport.protocol;

import io.balsa.raft.transport.v1.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A frame with its payloads, which are copied only once: from the log's buffers into the socket's.
///
/// A protobuf message may be written in parts: here first the frame without payloads, then the
/// payloads and the checksum.
public final class OutboundFrame {
    private final Wire.Frame head;
    private final List<ByteBuffer> payloads;
    private final int payloadBytes;
    private final long bytes;
    private final @Nullable ScratchBuffer scratch;

    /// A frame that any thread may write.
    ///
    /// @param head the frame without payloads and checksum
    public OutboundFrame(Wire.Frame head, List<ByteBuffer> payloads) {
        this(head, payloads, null);
    }

    /// A frame that is encoded in `scratch`. Only its thread may write it.
    public OutboundFrame(
            Wire.Frame head, List<ByteBuffer> payloads, @Nullable ScratchBuffer scratch) {
        this.head = head;
        this.payloads = payloads;
        this.scratch = scratch;
        var sum = 0L;
        for (var payload : payloads) {
            sum += payload.remaining();
        }
        this.payloadBytes = (int) Math.min(sum, Integer.MAX_VALUE);
        this.bytes =
                head.getSerializedSize()
                        + ScratchBuffer.lengthBytes(payloadBytes)
                        + sum
                        + FrameChecksum.FIELD_BYTES;
    }

    /// The size on the wire.
    public long bytes() {
        return bytes;
    }

    /// Writes the frame to `out`. May be called more than once.
    public void writeTo(ByteBuf out) {
        try (var stream = new ByteBufOutputStream(out)) {
            drainTo(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Cannot happen with an in-memory stream.
        }
    }

    /// Writes the frame and returns its size. May be called more than once.
    public int drainTo(OutputStream out) throws IOException {
        var buffer = scratch == null ? ScratchBuffer.forOne(bytes) : scratch;
        buffer.begin(head, payloadBytes, out);
        for (var payload : payloads) {
            buffer.put(payload, out);
        }
        buffer.end(out);
        return Math.toIntExact(bytes);
    }
}
