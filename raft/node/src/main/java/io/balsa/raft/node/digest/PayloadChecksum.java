package io.balsa.raft.node.digest;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Computes the CRC32C of payloads, one at a time. Does not change the buffers.
public final class PayloadChecksum {
    private static final int PIECE_BYTES = 4_096;

    private final CRC32C checksum = new CRC32C();
    private final byte[] piece = new byte[PIECE_BYTES];

    /// Copies through a reusable array; the JDK would allocate a copy of a read-only buffer each
    /// time.
    public int of(ByteBuffer payload) {
        checksum.reset();
        var end = payload.limit();
        for (var at = payload.position(); at < end; at += piece.length) {
            var count = Math.min(piece.length, end - at);
            payload.get(at, piece, 0, count);
            checksum.update(piece, 0, count);
        }
        return (int) checksum.getValue();
    }
}
