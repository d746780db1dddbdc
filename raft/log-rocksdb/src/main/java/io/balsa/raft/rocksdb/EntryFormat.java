package io.balsa.raft.rocksdb;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import java.nio.ByteBuffer;

/// Entries as keys and values. The key is the index, so entries are stored in order. The value is
/// the term (8 bytes), the kind (1) and the payload.
final class EntryFormat {
    static final int HEADER_BYTES = Long.BYTES + 1;

    private EntryFormat() {}

    static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    static long index(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    static byte[] value(Entry entry) {
        var payload = entry.payload();
        return ByteBuffer.allocate(HEADER_BYTES + payload.remaining())
                .putLong(entry.id().term())
                .put(code(entry.kind()))
                .put(payload)
                .array();
    }

    static long term(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    static Entry.Kind kind(byte[] value) {
        return switch (value[Long.BYTES]) {
            case 'c' -> Entry.Kind.COMMAND;
            case 'b' -> Entry.Kind.BLANK;
            case 'm' -> Entry.Kind.MEMBERSHIP;
            default -> throw new IllegalStateException("unknown entry kind");
        };
    }

    private static byte code(Entry.Kind kind) {
        return switch (kind) {
            case COMMAND -> 'c';
            case BLANK -> 'b';
            case MEMBERSHIP -> 'm';
        };
    }

    static Entry entry(long index, byte[] value) {
        var payload = ByteBuffer.wrap(value, HEADER_BYTES, value.length - HEADER_BYTES);
        return new Entry(new EntryId(term(value), index), kind(value), payload);
    }
}
