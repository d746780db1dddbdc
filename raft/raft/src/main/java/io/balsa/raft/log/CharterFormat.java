package io.balsa.raft.log;

import io.balsa.raft.core.Charter;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// The encoding of a [Charter], big-endian: the identity (8 bytes) and the version (4).
///
/// A leader proposes a charter as the payload of the first entry of its term. The identity is then
/// that entry's [Entry#leadership].
public final class CharterFormat {
    public static final int BYTES = Long.BYTES + Integer.BYTES;

    private CharterFormat() {}

    public static ByteBuffer encode(Charter charter) {
        return ByteBuffer.allocate(BYTES)
                .putLong(charter.identity())
                .putInt(charter.version())
                .flip();
    }

    /// Does not move the position of `bytes`.
    ///
    /// @throws IllegalArgumentException if they are not a charter
    public static Charter decode(ByteBuffer bytes) {
        if (bytes.remaining() != BYTES) {
            throw new IllegalArgumentException(
                    "a charter has %d bytes, got %d".formatted(BYTES, bytes.remaining()));
        }
        var own = bytes.duplicate();
        return new Charter(own.getLong(), own.getInt());
    }

    /// The first entry of a leader that proposes `charter`.
    public static Entry entry(EntryId id, Charter charter) {
        return new Entry(id, Entry.Kind.BLANK, encode(charter));
    }

    /// The charter that `entry` proposes; null if there is none.
    public static @Nullable Charter proposedBy(Entry entry) {
        return entry.kind() == Entry.Kind.BLANK && entry.payloadBytes() == BYTES
                ? decode(entry.payload())
                : null;
    }
}
