package io.balsa.kv.store.command;

import static io.balsa.kv.store.model.StateHash.mix;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// When the revisions were created: the one record of time, for restores, reverts, compaction and
/// the console. The leader writes its [Mark]s into the log, so it is the same on all members.
/// Immutable.
///
/// Old marks are merged, so that their precision is about a hundredth of their age. Times need not
/// increase: if too many clocks were wrong, [#at] says that it is in doubt.
public final class RevisionTimes {
    public static final RevisionTimes NONE = new RevisionTimes(List.of());

    /// Clocks that are further apart disagree.
    public static final long SKEW_MILLIS_MAX = 1_000;

    /// Part of the format: must never differ between members.
    static final int MARKS_MAX = 4_096;

    private final List<Mark> marks;
    private final long digest;

    /// The revisions after the previous mark, up to this one, were created in an interval.
    ///
    /// @param afterMillis its start in Unix time; 0 if it is not known
    public record Mark(long revision, long afterMillis, long untilMillis) {}

    /// The last revision that is known to have existed at some time.
    ///
    /// @param completeMillis later revisions were created after this time. If it is long before the
    ///   requested one, some of them may have existed too
    /// @param isAmbiguous whether a clock went back, so that other revisions have that time too
    public record Moment(long revision, long completeMillis, boolean isAmbiguous) {}

    /// @param marks in revision order
    public RevisionTimes(List<Mark> marks) {
        this.marks = List.copyOf(marks);
        var hash = 0L;
        for (var mark : marks) {
            hash = mix(mix(mix(hash, mark.revision), mark.afterMillis), mark.untilMillis);
        }
        this.digest = hash;
    }

    /// In revision order.
    public List<Mark> marks() {
        return marks;
    }

    /// The latest mark; all zeros if there is none.
    public Mark last() {
        return marks.isEmpty() ? new Mark(0, 0, 0) : marks.getLast();
    }

    public long digest() {
        return digest;
    }

    /// With one more mark, unless its revision has one.
    public RevisionTimes with(Mark mark) {
        if (mark.revision <= last().revision) {
            return this;
        }
        var all = new ArrayList<>(marks);
        all.add(mark);
        if (all.size() > MARKS_MAX) {
            var first = cheapestMerge(all, mark.untilMillis);
            all.set(first, merged(all.remove(first), all.get(first)));
        }
        return new RevisionTimes(all);
    }

    /// The neighbors whose common interval is the shortest, relative to its age. The first mark
    /// stays, because it tells where the record begins.
    private static int cheapestMerge(List<Mark> all, long nowMillis) {
        var chosen = 1;
        var least = Double.MAX_VALUE;
        for (var i = 1; i < all.size() - 2; i++) {
            var both = merged(all.get(i), all.get(i + 1));
            var age = 1 + Math.abs((double) nowMillis - both.untilMillis);
            var loss = ((double) both.untilMillis - both.afterMillis) / age;
            if (loss < least) {
                chosen = i;
                least = loss;
            }
        }
        return chosen;
    }

    private static Mark merged(Mark first, Mark second) {
        return new Mark(
                second.revision,
                Math.min(first.afterMillis, second.afterMillis),
                Math.max(first.untilMillis, second.untilMillis));
    }

    /// The mark that covers a revision; null if it has none yet.
    public @Nullable Mark of(long revision) {
        var index = indexOf(revision);
        return index < marks.size() ? marks.get(index) : null;
    }

    /// The marks that cover any of the revisions from `first` to `last`.
    public List<Mark> covering(long first, long last) {
        return first > last
                ? List.of()
                : marks.subList(indexOf(first), Math.min(indexOf(last) + 1, marks.size()));
    }

    private int indexOf(long revision) {
        var found =
                Collections.binarySearch(
                        marks, new Mark(revision, 0, 0), Comparator.comparingLong(Mark::revision));
        return found < 0 ? -found - 1 : found;
    }

    /// The state at a Unix time; null if no revision is known to have existed then.
    public @Nullable Moment at(long millis) {
        var candidates = lastBefore(marks, Mark::untilMillis, millis);
        if (candidates.isEmpty()) {
            return null;
        }
        int index = candidates.getFirst();
        return new Moment(
                marks.get(index).revision,
                index + 1 < marks.size() ? marks.get(index + 1).afterMillis : millis,
                isAmbiguous(marks, Mark::untilMillis, candidates));
    }

    /// The positions of the elements that are not later than a time, unlike their successor. There
    /// are several only if a clock went back. Then the likeliest comes first: a jump of a clock
    /// leaves a wider gap.
    public static <T> List<Integer> lastBefore(List<T> all, ToLongFunction<T> time, long millis) {
        IntToLongFunction next =
                i -> i + 1 < all.size() ? time.applyAsLong(all.get(i + 1)) : millis + 1;
        return IntStream.range(0, all.size())
                .filter(i -> time.applyAsLong(all.get(i)) <= millis && next.applyAsLong(i) > millis)
                .boxed()
                .sorted(
                        Comparator.comparingLong(
                                i -> next.applyAsLong(i) - time.applyAsLong(all.get(i))))
                .toList();
    }

    /// Whether a clock that went back leaves [#lastBefore] in doubt.
    public static <T> boolean isAmbiguous(
            List<T> all, ToLongFunction<T> time, List<Integer> candidates) {
        int last = Collections.max(candidates);
        var found = time.applyAsLong(all.get(last));
        return all.subList(0, last).stream()
                .anyMatch(earlier -> time.applyAsLong(earlier) > found + SKEW_MILLIS_MAX);
    }

    /// The last revision that, like all those from `first` on, existed by `cutoffMillis`; 0 for
    /// none. It ignores marks from the future, which a wrong clock has made.
    public long lastExpired(long first, long cutoffMillis, long nowMillis) {
        var expired = 0L;
        for (var mark : marks.subList(indexOf(first), marks.size())) {
            if (mark.untilMillis <= cutoffMillis) {
                expired = mark.revision;
            } else if (mark.untilMillis <= nowMillis) {
                break;
            }
        }
        return expired;
    }
}
