package io.balsa.raft.log.segment;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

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
