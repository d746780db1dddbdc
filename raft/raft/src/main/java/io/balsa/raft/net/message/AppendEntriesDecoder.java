package io.balsa.raft.net.message;

import static io.balsa.raft.net.protocol.MalformedFrame.require;

import io.balsa.raft.core.Message;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.message.MessageDecoder.FramePayloads;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.transport.v1.Wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/// Decodes the entries of one [Wire.AppendEntries], which are encoded in columns, and validates
/// that they can be part of a log.
final class AppendEntriesDecoder {
    /// More entries than any member sends in one message.
    private static final int ENTRIES_MAX = 1 << 20;

    private final Wire.AppendEntries columns;
    private final EntryId previous;
    private final int length;

    AppendEntriesDecoder(Wire.AppendEntries columns) throws MalformedFrame {
        this.columns = columns;
        this.previous = MessageDecoder.entryId(columns.getPrevious());
        this.length = columns.getPayloadBytesCount();
        require(length <= ENTRIES_MAX, "a message has at most " + ENTRIES_MAX + " entries");
    }

    PeerMessage read(FramePayloads payloads) throws MalformedFrame {
        var termStarts = termStarts();
        var entries = new Entry[length];
        var memberships = new ArrayList<MembershipEntry>();
        var nextStart = 0;
        var term = previous.term();
        var blanks = new Positions(columns.getBlanksCount(), columns::getBlanks);
        var changes = new Positions(columns.getMembershipsCount(), columns::getMemberships);
        for (int position = 0; position < length; position++) {
            var index = previous.index() + 1 + position;
            if (nextStart < termStarts.size() && termStarts.get(nextStart).index() == index) {
                term = termStarts.get(nextStart++).term();
            }
            var payload = payloads.take(columns.getPayloadBytes(position));
            var kind = Entry.Kind.COMMAND;
            if (blanks.isNext(position)) {
                kind = Entry.Kind.BLANK;
            } else if (changes.isNext(position)) {
                kind = Entry.Kind.MEMBERSHIP;
                memberships.add(
                        new MembershipEntry(
                                new EntryId(term, index), MembershipFormat.decode(payload)));
            }
            entries[position] = new Entry(new EntryId(term, index), kind, payload);
        }
        blanks.finish();
        changes.finish();
        var slice = new LogSlice(previous, termStarts, previous.index() + length, memberships);
        return new PeerMessage.Protocol(
                new Message.AppendEntries(
                        MessageDecoder.nonNegative(columns.getTerm(), "term"),
                        slice,
                        MessageDecoder.nonNegative(columns.getCommit(), "commit"),
                        columns.getStamp()),
                List.of(entries));
    }

    private List<EntryId> termStarts() throws MalformedFrame {
        var count = columns.getTermStartsCount();
        require(count == columns.getTermsCount(), "each term has a start");
        require((count == 0) == (length == 0), "terms start where entries are");
        var starts = new ArrayList<EntryId>(count);
        var before = previous;
        for (int i = 0; i < count; i++) {
            var position = columns.getTermStarts(i);
            require(
                    position >= 0 && position < length && (i > 0 || position == 0),
                    "terms start at entries");
            var start =
                    MessageDecoder.entryId(columns.getTerms(i), previous.index() + 1 + position);
            require(
                    start.index() > before.index() && start.term() >= before.term(),
                    "terms do not decrease along the log");
            starts.add(start);
            before = start;
        }
        return starts;
    }

    /// A column of ascending positions, read along with the entries.
    private static final class Positions {
        private final IntUnaryOperator column;
        private final int count;
        private int passed;

        Positions(int count, IntUnaryOperator column) {
            this.count = count;
            this.column = column;
        }

        boolean isNext(int position) {
            if (passed == count || column.applyAsInt(passed) != position) {
                return false;
            }
            passed++;
            return true;
        }

        void finish() throws MalformedFrame {
            require(
                    passed == count,
                    "the positions of blank and membership entries are ascending and"
                            + " in range");
        }
    }
}
