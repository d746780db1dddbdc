package io.balsa.raft.log.segment;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.EntryId;

import java.util.ArrayList;
import java.util.List;

/// The terms of a log: its base, the first entry of each term, and the last entry.
final class TermStarts {
    private final List<EntryId> starts = new ArrayList<>();
    private EntryId base = EntryId.NONE;
    private long lastIndex;

    void append(EntryId id) {
        check(id.index() == lastIndex + 1, "entries are contiguous");
        check(id.term() >= lastTerm(), "terms never decrease within a log");
        if (starts.isEmpty() || id.term() > lastTerm()) {
            starts.add(id);
        }
        lastIndex = id.index();
    }

    void truncateAfter(long keepThrough) {
        check(
                keepThrough >= base.index() && keepThrough <= lastIndex,
                "a truncation keeps only existing entries");
        while (!starts.isEmpty() && starts.getLast().index() > keepThrough) {
            starts.removeLast();
        }
        lastIndex = keepThrough;
    }

    /// Removes everything. The next entry follows `base`.
    void reset(EntryId base) {
        starts.clear();
        this.base = base;
        lastIndex = base.index();
    }

    /// Removes the entries up to `index`, inclusive. That entry must be in the log.
    void purgeThrough(long index) {
        check(index >= base.index() && index <= lastIndex, "only entries in the log are purged");
        base = new EntryId(termAt(index), index);
        if (index == lastIndex) {
            starts.clear();
            return;
        }
        var first = new EntryId(termAt(index + 1), index + 1);
        starts.removeIf(start -> start.index() <= first.index());
        starts.addFirst(first);
    }

    /// Sets the entry after which the log begins, if only its index was known.
    void setBase(EntryId entry) {
        check(entry.index() == base.index(), "the base keeps its index");
        base = entry;
    }

    /// The entry after which the log begins.
    EntryId base() {
        return base;
    }

    EntryId lastEntry() {
        return starts.isEmpty() ? base : new EntryId(lastTerm(), lastIndex);
    }

    /// The term of the entry at `index`, which must be in the log or its base.
    long termAt(long index) {
        var place = starts.size() - 1;
        while (place >= 0 && starts.get(place).index() > index) {
            place--;
        }
        return place < 0 ? base.term() : starts.get(place).term();
    }

    private long lastTerm() {
        return starts.isEmpty() ? base.term() : starts.getLast().term();
    }

    List<EntryId> list() {
        return List.copyOf(starts);
    }
}
