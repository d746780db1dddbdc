package io.balsa.raft.node.digest;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Computes the CRC32C of payloads, one at a time. Does not change the buffers.
public final class PayloadChecksum {
    private static final int CHUNK_BYTES = 4_096;

    private final CRC32C checksum = new CRC32C();
    private byte[] chunk = new byte[0];

    /// Copies through a reusable array; the JDK would allocate a copy of a read-only buffer each
    /// time.
    public int of(ByteBuffer payload) {
        checksum.reset();
        if (chunk.length < Math.min(CHUNK_BYTES, payload.remaining())) {
            chunk = new byte[Math.min(CHUNK_BYTES, 2 * payload.remaining())];
        }
        var end = payload.limit();
        for (var at = payload.position(); at < end; at += chunk.length) {
            var count = Math.min(chunk.length, end - at);
            payload.get(at, chunk, 0, count);
            checksum.update(chunk, 0, count);
        }
        return (int) checksum.getValue();
    }
}
