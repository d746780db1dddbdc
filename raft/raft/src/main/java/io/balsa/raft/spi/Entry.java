package io.balsa.raft.spi;

import io.balsa.raft.model.EntryId;

import java.nio.ByteBuffer;

/// One entry of the log, with its payload.
///
/// The member that proposes a command encodes the payload once. Log, network and state machine then
/// share its memory, so it must not change after the entry is created. Each caller of [#payload()]
/// gets a buffer of its own.
public record Entry(EntryId id, Kind kind, ByteBuffer payload) {
    public Entry {
        payload = payload.asReadOnlyBuffer();
    }

    /// The bytes from position to limit, as a read-only view with its own position and limit.
    @Override
    public ByteBuffer payload() {
        return payload.duplicate();
    }

    /// The purpose of an entry.
    public enum Kind {
        /// A command for the state machine.
        COMMAND,
        /// A new leader's first entry. It commits the entries of earlier leaders (§5.4.2, §8). Its
        /// payload begins with a random number, which tells two leaders of one term apart: see
        /// [#leadership].
        BLANK,
        /// A membership, encoded by `MembershipFormat`.
        MEMBERSHIP
    }

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /// A no-op entry without a payload.
    public static Entry blank(EntryId id) {
        return new Entry(id, Kind.BLANK, NOTHING);
    }

    /// The first entry of a new leader.
    public static Entry blank(EntryId id, long leadership) {
        return new Entry(id, Kind.BLANK, ByteBuffer.allocate(Long.BYTES).putLong(0, leadership));
    }

    /// The random number in a leader's first entry; 0 for any other. A term has two leaders only if
    /// a voter has forgotten its vote, and their entries cannot be told apart by their ids.
    public long leadership() {
        return kind == Kind.BLANK && payloadBytes() >= Long.BYTES ? payload().getLong() : 0;
    }

    /// The length of the payload in bytes.
    public int payloadBytes() {
        return payload.remaining();
    }
}
