package io.balsa.raft.node.digest;

import io.balsa.raft.spi.Entry;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A digest of applied entries, in *spans*. On all members, a new span begins after each entry
/// whose index is a multiple of [#SPAN_ENTRIES]. Runs on the apply lane only.
///
/// The digest combines, in order, the term of each entry with the CRC32C and length of its payload.
/// A different payload goes undetected with a probability of one in four billion.
public final class EntriesDigest {
    public static final int SPAN_ENTRIES = 1_024;

    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private final PayloadChecksum checksum = new PayloadChecksum();
    private long firstIndex = 1;
    private long value;

    /// The next entry is at `index`. Earlier ones are not known here.
    public void beginAt(long index) {
        firstIndex = index;
        value = 0;
    }

    /// Adds the next entry, with its payload as it is applied.
    public void add(Entry entry) {
        var index = entry.id().index();
        if (index % SPAN_ENTRIES == 1) {
            beginAt(index);
        }
        mix(entry.id().term());
        var payload = Integer.toUnsignedLong(checksum.of(entry.payload()));
        mix(((long) entry.payloadBytes() << Integer.SIZE) | payload);
    }

    private void mix(long next) {
        value = (value ^ next) * FACTOR;
        value ^= value >>> 29;
    }

    /// The first entry in the digest.
    public long firstIndex() {
        return firstIndex;
    }

    public long value() {
        return value;
    }

    /// Whether the entry at `index` ends a span.
    public static boolean isEnd(long index) {
        return index % SPAN_ENTRIES == 0;
    }

    /// Computes the CRC32C of payloads, one at a time. Does not change the buffers.
    public static final class PayloadChecksum {
        private static final int CHUNK_BYTES = 4_096;

        private final CRC32C checksum = new CRC32C();
        private byte[] chunk = new byte[0];

        /// Copies through a reusable array; the JDK would allocate a copy of a read-only buffer
        /// each time.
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
}
