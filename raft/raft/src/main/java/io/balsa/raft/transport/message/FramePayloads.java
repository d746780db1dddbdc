package io.balsa.raft.transport.message;

import static io.balsa.raft.transport.protocol.MalformedFrame.require;

import com.google.protobuf.ByteString;

import io.balsa.raft.transport.protocol.MalformedFrame;

import java.nio.ByteBuffer;

/// Splits the payloads of a frame, without copying them.
final class FramePayloads {
    private static final ByteBuffer NONE = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final ByteBuffer payloads;
    private int next;

    FramePayloads(ByteString payloads) {
        this.payloads = payloads.isEmpty() ? NONE : payloads.asReadOnlyByteBuffer();
        next = this.payloads.position();
    }

    /// The next payload, read-only. It keeps the whole frame in memory.
    ByteBuffer take(int bytes) throws MalformedFrame {
        require(
                bytes >= 0 && bytes <= payloads.limit() - next,
                "the payload sizes add up to the frame's payload");
        var payload = payloads.slice(next, bytes);
        next += bytes;
        return payload;
    }

    void finish() throws MalformedFrame {
        require(next == payloads.limit(), "every payload byte of a frame belongs to a message");
    }
}
