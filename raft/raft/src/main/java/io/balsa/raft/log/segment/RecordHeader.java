package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.PAYLOAD_BYTES_MAX;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// The header before the payload of an entry.
///
/// @param crc the CRC32C of everything else in the record: header, payload as stored, padding
/// @param previous the checksum of the preceding marker or record
/// @param mask the mask of the payload (see [ZeroSectorMask])
record RecordHeader(
        int crc, int previous, EntryId id, int payloadBytes, RecordKind kind, int mask) {

    /// Writes the header of an entry's record into the slot at `at`, except for the checksum.
    static void put(ByteBuffer buffer, int at, Entry entry, int previous, int mask) {
        put(buffer, at, entry.id(), previous);
        var code = RecordKind.of(entry.kind()).code();
        buffer.putLong(at + 24, LogFormat.twoInts(entry.payloadBytes(), code << 24 | mask));
    }

    /// Writes the record of a log's base into the slot at `at`, and returns its checksum.
    static int putBase(ByteBuffer buffer, int at, EntryId base, int previous) {
        put(buffer, at, base, previous);
        buffer.putLong(at + 24, LogFormat.twoInts(0, RecordKind.BASE.code() << 24));
        var sum = LogFormat.crc(buffer.slice(at + 4, LogFormat.SLOT_BYTES - 4));
        buffer.putInt(at, sum);
        return sum;
    }

    private static void put(ByteBuffer buffer, int at, EntryId id, int previous) {
        buffer.putLong(at, LogFormat.twoInts(0, previous));
        buffer.putLong(at + 8, id.index());
        buffer.putLong(at + 16, id.term());
    }

    /// The header in the first bytes of `slot`, or null if its values are impossible. Only the
    /// checksum over the whole record shows whether it is valid.
    static @Nullable RecordHeader at(ByteBuffer slot) {
        var start = slot.position();
        var kind = RecordKind.of(slot.get(start + 28));
        var index = slot.getLong(start + 8);
        var term = slot.getLong(start + 16);
        var payloadBytes = slot.getInt(start + 24);
        if (kind == null
                || index <= 0
                || term < 0
                || payloadBytes < 0
                || payloadBytes > PAYLOAD_BYTES_MAX) {
            return null;
        }
        return new RecordHeader(
                slot.getInt(start),
                slot.getInt(start + 4),
                new EntryId(term, index),
                payloadBytes,
                kind,
                slot.getInt(start + 28) & 0xFFFFFF);
    }

    /// The size of the whole record.
    int recordBytes() {
        return LogFormat.recordBytes(payloadBytes);
    }

    /// The content of a record. The codes are letters, which have at least two set bits, so that a
    /// record header never looks empty.
    enum RecordKind {
        COMMAND('C', Entry.Kind.COMMAND),
        BLANK('B', Entry.Kind.BLANK),
        MEMBERSHIP('M', Entry.Kind.MEMBERSHIP),
        /// Not an entry. The log begins after this one from here on, and everything before is void.
        BASE('R', null);

        private final byte code;
        private final Entry.@Nullable Kind entryKind;

        RecordKind(char code, Entry.@Nullable Kind entryKind) {
            this.code = (byte) code;
            this.entryKind = entryKind;
        }

        static RecordKind of(Entry.Kind kind) {
            return switch (kind) {
                case COMMAND -> COMMAND;
                case BLANK -> BLANK;
                case MEMBERSHIP -> MEMBERSHIP;
            };
        }

        static @Nullable RecordKind of(byte code) {
            return switch (code) {
                case 'C' -> COMMAND;
                case 'B' -> BLANK;
                case 'M' -> MEMBERSHIP;
                case 'R' -> BASE;
                default -> null;
            };
        }

        byte code() {
            return code;
        }

        Entry.Kind entryKind() {
            return requireNonNull(entryKind, "a base record is not an entry");
        }
    }
}
