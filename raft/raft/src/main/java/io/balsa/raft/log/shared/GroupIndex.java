package io.balsa.raft.log.shared;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The state of one group, and the journal record that holds each of its entries. It takes 24 bytes
/// per entry. One thread changes it, any number read.
final class GroupIndex {
    /// The size on disk of a record without payload, with padding.
    static final int RECORD_OVERHEAD_BYTES = 128;

    /// The sequence number of an entry whose record has not been replayed yet.
    private static final long MISSING = 0;

    private static final int SEQUENCE = 0;
    private static final int TERM = 1;

    /// The size of the payload, or its complement for a membership.
    private static final int SIZE = 2;

    private static final int FIELDS = 3;

    private GroupState state = GroupState.EMPTY;

    /// The fields of each entry after the base. Zero after the last entry.
    private long[] slots = new long[0];

    private long liveBytes = RECORD_OVERHEAD_BYTES;

    synchronized GroupState state() {
        return state;
    }

    /// The size on disk of this group if each entry had a record of its own.
    synchronized long liveBytes() {
        return liveBytes;
    }

    /// Changes to `next`, and notes that the record `sequence` holds `entries`. Entries outside of
    /// the new state are dropped.
    synchronized void apply(GroupState next, List<Entry> entries, long sequence) {
        resize(next);
        for (var entry : entries) {
            var slot = slot(entry.id().index());
            drop(slot);
            var bytes = entry.payloadBytes();
            slots[slot + SEQUENCE] = sequence;
            slots[slot + TERM] = entry.id().term();
            slots[slot + SIZE] = entry.kind() == Entry.Kind.MEMBERSHIP ? ~bytes : bytes;
            liveBytes += RECORD_OVERHEAD_BYTES + bytes;
        }
    }

    /// Whether `through`, which must be purged or in the log, is still in the log.
    synchronized boolean canPurge(EntryId through) {
        if (through.index() <= state.base().index()) {
            return false;
        }
        check(idAt(through.index()).equals(through), "a purge names an entry of the log");
        return true;
    }

    /// Drops the entries up to `through`, inclusive, unless they are gone already.
    synchronized void purge(EntryId through) {
        if (through.index() > state.base().index()) {
            resize(state.withBase(through));
        }
    }

    private void resize(GroupState next) {
        var base = state.base().index();
        var last = state.last().index();
        var nextBase = next.base().index();
        var keptAfter = Math.clamp(nextBase, base, last);
        var keptThrough = Math.clamp(next.last().index(), keptAfter, last);
        dropAfter(base, keptAfter);
        dropAfter(keptThrough, last);
        var needed = Math.toIntExact(FIELDS * (next.last().index() - nextBase));
        if (nextBase != base) {
            var moved = new long[needed];
            if (keptThrough > keptAfter) {
                var to = (int) (FIELDS * (keptAfter - nextBase));
                var count = (int) (FIELDS * (keptThrough - keptAfter));
                System.arraycopy(slots, slot(keptAfter + 1), moved, to, count);
            }
            slots = moved;
        } else if (needed > slots.length) {
            slots = Arrays.copyOf(slots, needed + needed / 2);
        }
        state = next;
    }

    private void dropAfter(long after, long through) {
        for (var index = after + 1; index <= through; index++) {
            drop(slot(index));
        }
    }

    private void drop(int slot) {
        if (slots[slot + SEQUENCE] != MISSING) {
            liveBytes -= RECORD_OVERHEAD_BYTES + payloadBytes(slot);
            slots[slot + SEQUENCE] = MISSING;
        }
    }

    private boolean has(long index) {
        return index > state.base().index() && index <= state.last().index();
    }

    private int slot(long index) {
        check(has(index), "only entries in the log are looked up");
        return (int) (FIELDS * (index - state.base().index() - 1));
    }

    private int payloadBytes(int slot) {
        var size = (int) slots[slot + SIZE];
        return size < 0 ? ~size : size;
    }

    /// The id of the entry at `index`, which must be in the log or its base.
    synchronized EntryId idAt(long index) {
        return index == state.base().index()
                ? state.base()
                : new EntryId(slots[slot(index) + TERM], index);
    }

    /// Whether the record `sequence` holds the current entry at `index`.
    synchronized boolean isIn(long index, long sequence) {
        return has(index) && slots[slot(index) + SEQUENCE] == sequence;
    }

    /// Whether every entry is in some record.
    synchronized boolean isComplete() {
        for (var index = state.base().index() + 1; has(index); index++) {
            if (isIn(index, MISSING)) {
                return false;
            }
        }
        return true;
    }

    /// The entries that are in some record.
    synchronized List<LogRemains.Span> spans() {
        var spans = new ArrayList<LogRemains.Span>();
        var previousTerm = state.base().term();
        for (var first = state.base().index() + 1; has(first); ) {
            var term = termOf(first);
            var last = first;
            while (has(last + 1) && termOf(last + 1) == term) {
                last++;
            }
            if (term != 0) {
                spans.add(new LogRemains.Span("", term, first, last, previousTerm));
            }
            previousTerm = term;
            first = last + 1;
        }
        return spans;
    }

    /// 0 if the entry is in no record.
    private long termOf(long index) {
        return isIn(index, MISSING) ? 0 : slots[slot(index) + TERM];
    }

    /// Forgets the entries that a lost record may have replaced, now that the log is known to have
    /// `proofs`. An entry proves all earlier ones of its term, and the log before those (§5.3).
    synchronized void keepOnlyProvenBy(List<EntryId> proofs) {
        var index = state.last().index();
        while (has(index) && !isProven(new EntryId(termOf(index), index), proofs)) {
            drop(slot(index--));
        }
    }

    private static boolean isProven(EntryId entry, List<EntryId> proofs) {
        return proofs.stream()
                .anyMatch(proof -> proof.term() == entry.term() && proof.index() >= entry.index());
    }

    /// The record of each entry that [io.balsa.raft.spi.LogStore#read] returns.
    synchronized long[] sequences(long firstIndex, long lastIndex, long bytesMax) {
        check(firstIndex >= 1 && firstIndex <= lastIndex, "a read requests a non-empty range");
        var count = 0;
        var bytes = 0L;
        for (var index = firstIndex; index <= lastIndex && has(index); index++) {
            bytes += payloadBytes(slot(index));
            if (count > 0 && bytes > bytesMax) {
                break;
            }
            count++;
        }
        var sequences = new long[count];
        Arrays.setAll(sequences, i -> slots[slot(firstIndex + i) + SEQUENCE]);
        return sequences;
    }

    /// The first entry, and the first one of each later term.
    synchronized List<EntryId> termStarts() {
        var starts = new ArrayList<EntryId>();
        for (var index = state.base().index() + 1; has(index); index++) {
            if (starts.isEmpty() || starts.getLast().term() != slots[slot(index) + TERM]) {
                starts.add(idAt(index));
            }
        }
        return starts;
    }

    synchronized List<Long> membershipIndexes() {
        var indexes = new ArrayList<Long>();
        for (var index = state.base().index() + 1; has(index); index++) {
            if (!isIn(index, MISSING) && slots[slot(index) + SIZE] < 0) {
                indexes.add(index);
            }
        }
        return indexes;
    }

    synchronized EntrySizeTable sizes() {
        var sizes = new EntrySizeTable(state.base().index() + 1);
        for (var index = state.base().index() + 1; has(index); index++) {
            sizes.append(payloadBytes(slot(index)));
        }
        return sizes;
    }

    /// Everything that a group stores, except its entries.
    ///
    /// @param base the entry after which its log begins
    /// @param last its last entry, or the base if there is none
    /// @param unusable why its log must not be opened again; usually null
    record GroupState(Ballot ballot, EntryId base, EntryId last, @Nullable String unusable) {
        static final GroupState EMPTY =
                new GroupState(Ballot.NONE, EntryId.NONE, EntryId.NONE, null);

        GroupState withBase(EntryId base) {
            return new GroupState(ballot, base, last, unusable);
        }

        /// The state of a log that a snapshot up to `base` completes, or replaces.
        GroupState beginningAfter(EntryId base) {
            var end = base.index() >= last.index() ? base : last;
            var raised =
                    ballot.term() >= end.term()
                            ? ballot
                            : new Ballot(end.term(), null, ballot.unproven(), ballot.lost());
            return new GroupState(raised, base, end, unusable);
        }

        GroupState withBallot(Ballot ballot) {
            return new GroupState(ballot, base, last, unusable);
        }

        GroupState withLast(EntryId last) {
            return new GroupState(ballot, base, last, unusable);
        }

        GroupState withUnusable(String reason) {
            return new GroupState(ballot, base, last, reason);
        }

        /// The state after a corrupt log was discarded.
        ///
        /// @param lost the last entry of that log, or [Ballot#UNKNOWN]
        GroupState afterCorruption(EntryId lost) {
            return new GroupState(
                    ballot.withCorruption(lost), EntryId.NONE, EntryId.NONE, unusable);
        }
    }
}
