package io.balsa.raft.net.protocol;

import io.netty.buffer.ByteBuf;

import java.util.Arrays;

/// Collects the bytes of a frame whose length is known. Its memory follows the bytes that have
/// arrived, not the announced length.
public final class InboundFrame {
    /// The array is at most this many times what has arrived. One read of a socket then makes room
    /// for a full frame of entries, so nothing is copied twice.
    private static final int GROWTH = 32;

    private static final byte[] EMPTY = {};

    private final int length;
    private byte[] bytes = EMPTY;
    private int filled;

    public InboundFrame(int length) {
        this.length = length;
    }

    /// Takes the missing bytes from `part`.
    public void add(ByteBuf part) {
        var more = Math.min(length - filled, part.readableBytes());
        if (filled + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(length, (long) GROWTH * (filled + more)));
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
