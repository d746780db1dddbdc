package io.balsa.verification.exhaustive;

import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;

/// The messages and facts on the current path. Grows with each step of the search, and shrinks when
/// the search goes back.
final class PathHistory {
    private final Interner interner;
    private final BitSet isThere = new BitSet();
    private int[] numbers = new int[256];
    private HistoryItem[] items = new HistoryItem[256];
    private int size;

    PathHistory(Interner interner) {
        this.interner = interner;
    }

    int size() {
        return size;
    }

    int number(int position) {
        return numbers[position];
    }

    HistoryItem item(int position) {
        return items[position];
    }

    boolean lacksSomeOf(int[] numbers) {
        for (var number : numbers) {
            if (!isThere.get(number)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the rule that this breaks, null when it breaks none.
    @Nullable String add(int[] numbers) {
        String violation = null;
        for (var number : numbers) {
            var broken = add(number);
            violation = violation == null ? broken : violation;
        }
        return violation;
    }

    private @Nullable String add(int number) {
        var item = interner.item(number);
        if (isThere.get(number)) {
            return item instanceof HistoryItem.Created
                    ? "LogMatching: an id is given to two entries"
                    : null;
        }
        var violation = item instanceof HistoryItem.Fact fact ? brokenBy(fact) : null;
        if (size == items.length) {
            numbers = Arrays.copyOf(numbers, 2 * size);
            items = Arrays.copyOf(items, 2 * size);
        }
        isThere.set(number);
        numbers[size] = number;
        items[size++] = item;
        return violation;
    }

    private @Nullable String brokenBy(HistoryItem.Fact fact) {
        for (var at = 0; at < size; at++) {
            if (item(at) instanceof HistoryItem.Fact other) {
                var broken = SafetyRules.broken(fact, other);
                if (broken != null) {
                    return broken;
                }
            }
        }
        return null;
    }

    /// Goes back to the first `size` items.
    void shrink(int size) {
        while (this.size > size) {
            isThere.clear(numbers[--this.size]);
        }
    }

    /// The largest index that any member knew to be committed.
    long committed() {
        var last = 0L;
        for (var at = 0; at < size; at++) {
            if (item(at) instanceof HistoryItem.Committed(var entry, _)) {
                last = Math.max(last, entry.index());
            }
        }
        return last;
    }

    /// A committed entry is on the disks of a quorum. This must hold in every state, not only at
    /// the instant of the commit. Returns the violated rule, or null.
    @Nullable String lostOf(ExploredMemberState[] members) {
        var last = EntryId.NONE;
        for (var at = 0; at < size; at++) {
            if (item(at) instanceof HistoryItem.Committed(var entry, _)
                    && entry.index() > last.index()) {
                last = entry;
            }
        }
        for (var at = 0; at < size; at++) {
            if (item(at) instanceof HistoryItem.Committed(var entry, _)
                    && !Quorum.holds(entry, last, members)) {
                return "CommittedStays: " + entry + " is not on the disks of a quorum";
            }
        }
        return null;
    }
}
