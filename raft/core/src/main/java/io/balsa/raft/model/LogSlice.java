package io.balsa.raft.model;

import java.util.ArrayList;
import java.util.List;

/// Consecutive entries, without payloads. This is all that the protocol needs. A slice of a million
/// entries of one term is as small as a slice of one.
///
/// @param previous the entry before the first one; [EntryId#NONE] at the beginning of a log
/// @param termStarts the first entry, and the first one of each later term
/// @param lastIndex the index of the last entry; `previous.index()` if there is none
/// @param memberships the memberships among the entries, in order
public record LogSlice(
        EntryId previous,
        List<EntryId> termStarts,
        long lastIndex,
        List<MembershipEntry> memberships) {

    /// The slice of an empty log.
    public static final LogSlice EMPTY = empty(EntryId.NONE);

    public LogSlice {
        termStarts = List.copyOf(termStarts);
        memberships = List.copyOf(memberships);
        require(termStarts.isEmpty() == (lastIndex == previous.index()), "terms cover the slice");
        var before = previous;
        for (var start : termStarts) {
            require(start.index() > before.index(), "indexes increase within a slice");
            require(start.term() >= before.term(), "terms never decrease within a slice");
            before = start;
        }
        require(
                termStarts.isEmpty() || termStarts.getFirst().index() == previous.index() + 1,
                "a slice has no gap after its previous entry");
        require(before.index() <= lastIndex, "a slice ends after its last term starts");
    }

    /// The empty slice after `previous`.
    public static LogSlice empty(EntryId previous) {
        return new LogSlice(previous, List.of(), previous.index(), List.of());
    }

    /// Whether there are no entries.
    public boolean isEmpty() {
        return termStarts.isEmpty();
    }

    /// The index after the previous entry, even if there are no entries.
    public long firstIndex() {
        return previous.index() + 1;
    }

    /// The number of entries.
    public long length() {
        return lastIndex - previous.index();
    }

    /// The last entry, or the previous one if there are none.
    public EntryId lastEntry() {
        return isEmpty() ? previous : new EntryId(termStarts.getLast().term(), lastIndex);
    }

    /// The term of the entry at `index`, which must be in the slice or directly before it.
    public long termAt(long index) {
        require(index >= previous.index() && index <= lastIndex, "an index lies within its slice");
        var term = previous.term();
        for (var start : termStarts) {
            if (start.index() > index) {
                break;
            }
            term = start.term();
        }
        return term;
    }

    /// The entries after `afterIndex` and up to `throughIndex`, which must lie within this slice.
    public LogSlice part(long afterIndex, long throughIndex) {
        require(afterIndex < throughIndex && throughIndex <= lastIndex, "a part is not empty");
        var starts = new ArrayList<EntryId>();
        starts.add(new EntryId(termAt(afterIndex + 1), afterIndex + 1));
        termStarts.stream()
                .filter(start -> start.index() > afterIndex + 1 && start.index() <= throughIndex)
                .forEach(starts::add);
        return new LogSlice(
                new EntryId(termAt(afterIndex), afterIndex),
                starts,
                throughIndex,
                memberships.stream()
                        .filter(entry ->
                                entry.index() > afterIndex && entry.index() <= throughIndex)
                        .toList());
    }

    @Override
    public String toString() {
        return isEmpty() ? "after " + previous : "after " + previous + " to " + lastEntry();
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }
}
