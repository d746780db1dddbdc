package io.balsa.raft.transport.protocol;

import io.netty.buffer.ByteBuf;

import java.util.Arrays;

/// Collects the bytes of a frame whose length is known. Memory is allocated only for bytes that
/// have arrived, not for the announced length.
public final class InboundFrame {
    private static final int CHUNK_BYTES = 256 << 10;

    private final int length;
    private byte[] bytes;
    private int filled;

    public InboundFrame(int length) {
        this.length = length;
        this.bytes = new byte[Math.min(length, CHUNK_BYTES)];
    }

    /// Takes the missing bytes from `part`.
    public void add(ByteBuf part) {
        var more = Math.min(length - filled, part.readableBytes());
        if (filled + more > bytes.length) {
            var capacity = Math.max(filled + more, Math.min(length, 2 * bytes.length));
            bytes = Arrays.copyOf(bytes, capacity);
        }
        part.readBytes(bytes, filled, more);
        filled += more;
    }

    public boolean isComplete() {
        return filled == length;
    }

    /// The received bytes.
    public byte[] bytes() {
        return filled == bytes.length ? bytes : Arrays.copyOf(bytes, filled);
    }
}
