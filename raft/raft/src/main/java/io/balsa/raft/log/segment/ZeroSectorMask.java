package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SECTOR_BYTES;
import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;
import static io.balsa.raft.log.segment.LogFormat.alignedUp;

import java.nio.ByteBuffer;

/// Prevents payloads from looking like unwritten parts of a file.
///
/// A sector of zeros in a segment was never written. So a payload with whole sectors of (almost)
/// only zeros is stored under a mask: a pattern that is combined with its bits. The mask 0 changes
/// nothing and is right for almost all payloads.
final class ZeroSectorMask {
    /// One flipped bit must not make a written sector look empty.
    private static final int SECTOR_BITS_MIN = 2;

    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    private ZeroSectorMask() {}

    /// The first mask that gives every sector of `payload`, stored at `offset`, enough set bits.
    /// Each sector rules out at most one mask, and there are more masks than sectors in a payload.
    static int choose(ByteBuffer payload, int offset) {
        if (payload.remaining() <= SECTOR_BYTES - SLOT_BYTES) {
            return 0; // Cannot fill a sector alone.
        }
        var bytes = payload.duplicate();
        var mask = 0;
        while (!hasBitsInEverySector(bytes, offset, pattern(mask))) {
            mask++;
        }
        return mask;
    }

    /// Applies the mask, or removes it: both are the same operation.
    static void toggle(ByteBuffer payload, int mask) {
        if (mask == 0) {
            return;
        }
        var pattern = pattern(mask);
        var bytes = payload.duplicate();
        var at = bytes.position();
        for (; at + Long.BYTES <= bytes.limit(); at += Long.BYTES) {
            bytes.putLong(at, bytes.getLong(at) ^ pattern);
        }
        for (; at < bytes.limit(); at++) {
            pattern = Long.rotateLeft(pattern, Byte.SIZE);
            bytes.put(at, (byte) (bytes.get(at) ^ pattern));
        }
    }

    private static long pattern(int mask) {
        return mask * SPREAD;
    }

    private static boolean hasBitsInEverySector(ByteBuffer payload, int offset, long pattern) {
        var length = payload.remaining();
        var end = alignedUp(length, SLOT_BYTES);
        var sector = alignedUp(offset, SECTOR_BYTES) - offset;
        for (; sector + SECTOR_BYTES <= end; sector += SECTOR_BYTES) {
            var bytes = Math.min(SECTOR_BYTES, length - sector);
            if (!shows(payload, payload.position() + sector, bytes, pattern)) {
                return false;
            }
        }
        return true;
    }

    private static boolean shows(ByteBuffer payload, int from, int bytes, long pattern) {
        var bits = 0;
        for (var at = from; at + Long.BYTES <= from + bytes; at += Long.BYTES) {
            bits += Long.bitCount(payload.getLong(at) ^ pattern);
            if (bits >= SECTOR_BITS_MIN) {
                return true;
            }
        }
        return false;
    }
}
