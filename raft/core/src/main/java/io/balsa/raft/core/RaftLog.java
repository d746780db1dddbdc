package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.core.Effect.LogChange;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The log as the protocol sees it, without payloads: where it begins and ends, where each term
/// starts, which memberships are in it, how large its entries are, and which part of it the shell
/// must still write.
final class RaftLog {
    private static final long NOTHING = Long.MAX_VALUE;

    private EntryId base;
    private final List<EntryId> starts;
    private long lastIndex;
    private final Memberships memberships;

    /// The log has changed after this index since the last change was reported to the shell.
    private long changedAfter = NOTHING;

    /// The sizes of all entries that were reported to the shell.
    private final EntrySizes reportedSizes;

    /// The sizes of the entries proposed since then, estimated from their proposals.
    private int[] freshSizes = new int[64];

    private int freshCount;
    private long firstFresh = NOTHING;

    RaftLog(PersistedState persisted, EntrySizes sizes) {
        var slice = persisted.log();
        base = slice.previous();
        starts = new ArrayList<>(slice.termStarts());
        lastIndex = slice.lastIndex();
        memberships = Memberships.of(slice, persisted.snapshot());
        reportedSizes = sizes;
        check(
                persisted.snapshot() == null || contains(persisted.snapshot().last()),
                "the log starts at or before the end of the snapshot");
    }

    Memberships memberships() {
        return memberships;
    }

    /// The last entry before the log, which was purged or is in an installed snapshot.
    EntryId base() {
        return base;
    }

    long lastIndex() {
        return lastIndex;
    }

    EntryId lastEntry() {
        return new EntryId(lastTerm(), lastIndex);
    }

    long lastTerm() {
        return starts.isEmpty() ? base.term() : starts.getLast().term();
    }

    /// Whether `entry` is in this log, or is its base.
    boolean contains(EntryId entry) {
        return entry.index() >= base.index()
                && entry.index() <= lastIndex
                && termAt(entry.index()) == entry.term();
    }

    long termAt(long index) {
        check(
                index >= base.index() && index <= lastIndex,
                "a term is looked up only for an entry in the log");
        var run = runOf(index);
        return run < 0 ? base.term() : starts.get(run).term();
    }

    /// The position in `starts` of the term of `index`; -1 for the base.
    private int runOf(long index) {
        var run = starts.size() - 1;
        while (run >= 0 && starts.get(run).index() > index) {
            run--;
        }
        return run;
    }

    /// The last entry at or before `index` whose term is at most `term`. A log that ends in `term`
    /// may agree with this one up to there. Skips whole terms (§5.3).
    EntryId lastAgreeing(long index, long term) {
        var end = Math.min(index, lastIndex);
        var run = runOf(end);
        while (run >= 0 && starts.get(run).term() > term) {
            end = starts.get(run).index() - 1;
            run--;
        }
        return run < 0 ? base : new EntryId(starts.get(run).term(), end);
    }

    /// The first index of `slice` at which this log has no entry or a conflicting one; one past the
    /// end if it has them all.
    long firstDifference(LogSlice slice) {
        var starts = slice.termStarts();
        for (var i = 0; i < starts.size(); i++) {
            var first = starts.get(i);
            var end = i + 1 < starts.size() ? starts.get(i + 1).index() - 1 : slice.lastIndex();
            var agreed = lastOfTermFrom(first);
            if (agreed < end) {
                return agreed + 1;
            }
        }
        return slice.lastIndex() + 1;
    }

    /// The last index of the entries of `first`'s term, if `first` is in the log; otherwise the
    /// index before `first`.
    private long lastOfTermFrom(EntryId first) {
        if (first.index() <= base.index()) { // Purged entries are committed, so they match.
            return lastOfTermFrom(new EntryId(first.term(), base.index() + 1));
        }
        if (!contains(first)) {
            return first.index() - 1;
        }
        var run = runOf(first.index());
        return run + 1 < starts.size() ? starts.get(run + 1).index() - 1 : lastIndex;
    }

    /// The size in bytes of the payload of the entry at `index`.
    int bytesAt(long index) {
        return index < firstFresh
                ? reportedSizes.bytesAt(index)
                : freshSizes[(int) (index - firstFresh)];
    }

    /// The entries after `previousIndex` up to `lastIndex`.
    LogSlice slice(long previousIndex, long lastIndex) {
        var previous = new EntryId(termAt(previousIndex), previousIndex);
        if (lastIndex == previousIndex) {
            return LogSlice.empty(previous);
        }
        var within = new ArrayList<EntryId>();
        within.add(new EntryId(termAt(previousIndex + 1), previousIndex + 1));
        for (var run = runOf(previousIndex + 1) + 1; run < starts.size(); run++) {
            if (starts.get(run).index() <= lastIndex) {
                within.add(starts.get(run));
            }
        }
        return new LogSlice(
                previous, within, lastIndex, memberships.between(previousIndex, lastIndex));
    }

    // ---- Changes ----

    /// Appends `count` entries of `bytes` in total, and returns the first. Within one proposal, the
    /// average is a good enough estimate of each size.
    EntryId append(long term, int count, long bytes) {
        var first = new EntryId(term, lastIndex + 1);
        changeAfter(lastIndex);
        extend(term, count);
        if (freshCount == 0) {
            firstFresh = first.index();
        }
        if (freshCount + count > freshSizes.length) {
            freshSizes =
                    Arrays.copyOf(freshSizes, Math.max(freshSizes.length * 2, freshCount + count));
        }
        Arrays.fill(freshSizes, freshCount, freshCount + count, (int) (bytes / count));
        freshCount += count;
        return first;
    }

    /// Appends an entry that holds a membership, and returns it.
    EntryId append(long term, Membership membership) {
        var entry = append(term, 1, 0);
        memberships.append(new MembershipEntry(entry, membership));
        return entry;
    }

    /// Appends the part of `slice` after the end of this log.
    void append(LogSlice slice) {
        changeAfter(lastIndex);
        memberships.append(slice.memberships(), lastIndex + 1);
        while (lastIndex < slice.lastIndex()) {
            var term = slice.termAt(lastIndex + 1);
            extend(term, lastOfTerm(slice, lastIndex + 1) - lastIndex);
        }
    }

    private static long lastOfTerm(LogSlice slice, long index) {
        for (var start : slice.termStarts()) {
            if (start.index() > index) {
                return start.index() - 1;
            }
        }
        return slice.lastIndex();
    }

    private void extend(long term, long count) {
        check(count > 0, "an append has at least one entry");
        check(term >= lastTerm(), "terms never decrease along a log");
        if (starts.isEmpty() || lastTerm() != term) {
            starts.add(new EntryId(term, lastIndex + 1));
        }
        lastIndex += count;
    }

    private void changeAfter(long index) {
        changedAfter = Math.min(changedAfter, index);
    }

    void truncateAfter(long index) {
        check(index >= base.index(), "purged entries are not truncated");
        while (!starts.isEmpty() && starts.getLast().index() > index) {
            starts.removeLast();
        }
        lastIndex = Math.min(lastIndex, index);
        memberships.truncateAfter(index);
    }

    /// Removes the entries up to `index`, inclusive, but remembers where its term starts.
    void purge(long index) {
        base = new EntryId(termAt(index), index);
        starts.subList(0, runOf(index)).clear();
        memberships.forgetBefore(index);
    }

    /// Discards all entries, and continues after `snapshot`.
    void reset(SnapshotMetadata snapshot) {
        base = snapshot.last();
        starts.clear();
        lastIndex = base.index();
        memberships.reset(snapshot.membership());
        changedAfter = lastIndex;
    }

    /// The change since the last call, or null if there is none. It is reported to the shell, which
    /// tracks the sizes of these entries from then on.
    @Nullable LogChange takeChange() {
        if (changedAfter == NOTHING) {
            return null;
        }
        var change = new LogChange(slice(changedAfter, lastIndex));
        changedAfter = NOTHING;
        freshCount = 0;
        firstFresh = NOTHING;
        return change;
    }
}
