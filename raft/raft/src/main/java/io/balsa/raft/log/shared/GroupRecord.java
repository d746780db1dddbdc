package io.balsa.raft.log.shared;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// One record of the journal: the complete state of a group, and some of its entries. An append, a
/// truncation, a vote and entries that the cleaner has moved all have this form.
/// docs/internals/shared-log.md has the encoding.
///
/// @param state null if the group is deleted
/// @param entries consecutive entries between the state's base and its last entry
record GroupRecord(long group, @Nullable GroupState state, List<Entry> entries) {
    private static final int DELETED = 1;
    private static final int UNPROVEN = 2;
    private static final int LOST = 4;
    private static final int UNUSABLE = 8;

    private static final int HEADER_BYTES = Long.BYTES + 1;
    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final int STATE_BYTES = 3 * Long.BYTES + 2 * ID_BYTES + Integer.BYTES;
    private static final int ENTRY_HEADER_BYTES = Long.BYTES + 1 + Integer.BYTES;

    /// The position of a kind is its code on disk.
    private static final List<Entry.Kind> KINDS =
            List.of(Entry.Kind.COMMAND, Entry.Kind.BLANK, Entry.Kind.MEMBERSHIP);

    static GroupRecord of(long group, GroupState state) {
        return new GroupRecord(group, state, List.of());
    }

    static GroupRecord deletion(long group) {
        return new GroupRecord(group, null, List.of());
    }

    /// Splits `entries` into lists of at most `bytesMax` encoded bytes, or of a single entry.
    static List<List<Entry>> split(List<Entry> entries, int bytesMax) {
        var parts = new ArrayList<List<Entry>>(1);
        var first = 0;
        var bytes = 0L;
        for (var i = 0; i < entries.size(); i++) {
            var entryBytes = ENTRY_HEADER_BYTES + entries.get(i).payloadBytes();
            if (i > first && bytes + entryBytes > bytesMax) {
                parts.add(entries.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += entryBytes;
        }
        parts.add(first == 0 ? entries : entries.subList(first, entries.size()));
        return parts;
    }

    /// The size of the encoding.
    int bytes() {
        if (state == null) {
            return HEADER_BYTES;
        }
        var bytes = HEADER_BYTES + STATE_BYTES + (state.ballot().repairing() ? ID_BYTES : 0);
        if (state.unusable() != null) {
            bytes += Integer.BYTES + state.unusable().getBytes(UTF_8).length;
        }
        for (var entry : entries) {
            bytes += ENTRY_HEADER_BYTES + entry.payloadBytes();
        }
        return bytes;
    }

    void put(ByteBuffer target) {
        target.putLong(group);
        if (state == null) {
            target.put((byte) DELETED);
            return;
        }
        putState(target, state);
        target.putLong(entries.isEmpty() ? 0 : entries.getFirst().id().index());
        target.putInt(entries.size());
        for (var entry : entries) {
            target.putLong(entry.id().term()).put((byte) KINDS.indexOf(entry.kind()));
            target.putInt(entry.payloadBytes()).put(entry.payload());
        }
    }

    private static void putState(ByteBuffer target, GroupState state) {
        var ballot = state.ballot();
        var flags =
                (ballot.unproven() ? UNPROVEN : 0)
                        | (ballot.repairing() ? LOST : 0)
                        | (state.unusable() != null ? UNUSABLE : 0);
        target.put((byte) flags).putLong(ballot.term());
        target.putLong(ballot.votedFor() == null ? 0 : ballot.votedFor().value());
        putId(target, state.base());
        putId(target, state.last());
        if (ballot.lost() != null) {
            putId(target, ballot.lost());
        }
        if (state.unusable() != null) {
            var reason = state.unusable().getBytes(UTF_8);
            target.putInt(reason.length).put(reason);
        }
    }

    private static void putId(ByteBuffer target, EntryId id) {
        target.putLong(id.term()).putLong(id.index());
    }

    /// Reads the record at the position of `source`. Its payloads share that memory.
    ///
    /// @throws CorruptLogException when it is not a record, although its checksum was valid
    static GroupRecord read(ByteBuffer source) throws CorruptLogException {
        try {
            var group = source.getLong();
            var flags = source.get();
            return flags == DELETED
                    ? deletion(group)
                    : new GroupRecord(group, readState(source, flags), readEntries(source));
        } catch (BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException malformed) {
            throw new CorruptLogException("the shared log has a malformed record: " + malformed);
        }
    }

    private static GroupState readState(ByteBuffer source, int flags) {
        var term = source.getLong();
        var vote = source.getLong();
        var base = readId(source);
        var last = readId(source);
        var lost = (flags & LOST) == 0 ? null : readId(source);
        var unusable = (flags & UNUSABLE) == 0 ? null : UTF_8.decode(readBytes(source)).toString();
        var votedFor = vote == 0 ? null : MemberId.of(vote);
        var ballot = new Ballot(term, votedFor, (flags & UNPROVEN) != 0, lost);
        return new GroupState(ballot, base, last, unusable);
    }

    private static List<Entry> readEntries(ByteBuffer source) {
        var firstIndex = source.getLong();
        var count = source.getInt();
        var entries = new ArrayList<Entry>();
        for (var i = 0; i < count; i++) {
            var id = new EntryId(source.getLong(), firstIndex + i);
            entries.add(new Entry(id, KINDS.get(source.get()), readBytes(source)));
        }
        return entries;
    }

    private static EntryId readId(ByteBuffer source) {
        return new EntryId(source.getLong(), source.getLong());
    }

    private static ByteBuffer readBytes(ByteBuffer source) {
        var length = source.getInt();
        var bytes = source.slice(source.position(), length);
        source.position(source.position() + length);
        return bytes;
    }
}
