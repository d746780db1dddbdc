package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.raft.log.segment.Frame.FrameContent;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A slot that marks the start or end of a frame, or the end of a full segment.
///
/// @param previous the checksum of the preceding marker or record
/// @param firstIndex the index of the frame's first record; the frame truncates earlier entries
///   from there on
/// @param frameBytes the size of the frame with both markers
/// @param records the number of records in the frame
record FrameMarker(Kind kind, int previous, long firstIndex, int frameBytes, int records) {
    /// Each code ends with a byte that one flipped bit cannot turn into zero.
    enum Kind {
        OPENING(0x4F50454E),
        CLOSING(0x53485554),
        SEAL(0x5345414C);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        private static @Nullable Kind of(int code) {
            for (var kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            return null;
        }
    }

    /// The position of a marker. Its checksum covers this, so a marker is valid only at its
    /// position.
    record Place(long segment, int offset) {}

    static FrameMarker opening(int previous, int frameBytes, FrameContent content) {
        return new FrameMarker(
                Kind.OPENING, previous, content.firstIndex(), frameBytes, content.records());
    }

    static FrameMarker seal(int previous) {
        return new FrameMarker(Kind.SEAL, previous, 0, SLOT_BYTES, 0);
    }

    /// The marker at the other end of the frame.
    FrameMarker closing(int previous) {
        return new FrameMarker(Kind.CLOSING, previous, firstIndex, frameBytes, records);
    }

    /// Writes this marker into the slot at `at`, and returns its checksum.
    int put(ByteBuffer buffer, int at, Place place) {
        buffer.putLong(at, LogFormat.twoInts(0, previous));
        buffer.putLong(at + 8, firstIndex);
        buffer.putLong(at + 16, LogFormat.twoInts(frameBytes, records));
        buffer.putLong(at + 24, LogFormat.twoInts(0, kind.code));
        var sum = sum(buffer, at, place);
        buffer.putInt(at, sum);
        return sum;
    }

    /// The marker in the first bytes of `slot`, or null if there is no valid one.
    static @Nullable FrameMarker at(ByteBuffer slot, Place place) {
        var start = slot.position();
        var kind = Kind.of(slot.getInt(start + 28));
        if (kind == null || slot.getInt(start) != sum(slot, start, place)) {
            return null;
        }
        return new FrameMarker(
                kind,
                slot.getInt(start + 4),
                slot.getLong(start + 8),
                slot.getInt(start + 16),
                slot.getInt(start + 20));
    }

    /// Adds the position byte by byte: a buffer for it would cost more.
    private static int sum(ByteBuffer buffer, int at, Place place) {
        var crc = new CRC32C();
        for (var shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            crc.update((int) (place.segment >>> shift) & 0xFF);
        }
        for (var shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            crc.update(place.offset >>> shift & 0xFF);
        }
        LogFormat.add(crc, buffer, at + Integer.BYTES, at + SLOT_BYTES);
        return (int) crc.getValue();
    }
}
