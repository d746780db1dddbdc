package io.balsa.kv.store.index;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// A union of key ranges. Not thread-safe while it grows.
public final class KeySet {
    /// Disjoint, non-adjacent ranges, by start key.
    private final TreeMap<Bytes, Span> spans = new TreeMap<>();

    /// @param end exclusive; null if unbounded
    private record Span(Bytes start, @Nullable Bytes end) {
        static Span of(KeyRange keys) {
            if (keys.isUnbounded()) {
                return new Span(keys.key(), null);
            }
            // An empty range returns nothing, but still requires permission for its start key.
            return keys.isSingle() || keys.isEmpty()
                    ? new Span(keys.key(), successor(keys.key()))
                    : new Span(keys.key(), keys.end());
        }

        boolean reaches(@Nullable Bytes other) {
            return end == null || (other != null && end.compareTo(other) >= 0);
        }
    }

    public KeySet(Collection<KeyRange> ranges) {
        ranges.forEach(this::add);
    }

    public void add(KeyRange keys) {
        var added = Span.of(keys);
        var floor = spans.floorEntry(added.start);
        var start =
                floor != null && floor.getValue().reaches(added.start)
                        ? floor.getKey()
                        : added.start;
        var last = added;
        var touched = spans.tailMap(start, true).values().iterator();
        while (touched.hasNext()) {
            var next = touched.next();
            if (!added.reaches(next.start)) {
                break;
            }
            last = last.reaches(next.end) ? last : next;
            touched.remove();
        }
        spans.put(start, new Span(start, last.end));
    }

    /// Passes the parts of a range that it lacks to `visitor`, in order, until that returns false.
    public void forEachGap(KeyRange keys, Predicate<KeyRange> visitor) {
        if (keys.isEmpty() || contains(keys)) {
            return;
        } else if (keys.isSingle()) {
            var _ = visitor.test(keys);
            return;
        }
        var first = around(keys.key());
        var start = first == null ? keys.key() : first.end;
        while (start != null && keys.contains(start)) {
            var next = spans.higherEntry(start);
            var isLast = next == null || !keys.contains(next.getKey());
            var gap = new KeyRange(start, isLast ? keys.end() : requireNonNull(next).getKey());
            start = visitor.test(gap) && !isLast ? requireNonNull(next).getValue().end : null;
        }
    }

    private static Bytes successor(Bytes key) {
        return Bytes.owning(Arrays.copyOf(key.array(), key.size() + 1));
    }

    private @Nullable Span around(Bytes key) {
        var floor = spans.floorEntry(key);
        if (floor == null) {
            return null;
        }
        var end = floor.getValue().end;
        return end == null || key.compareTo(end) < 0 ? floor.getValue() : null;
    }

    public boolean contains(KeyRange keys) {
        var wanted = Span.of(keys);
        var span = around(wanted.start);
        return span != null && span.reaches(wanted.end);
    }

    /// Whether it contains every key of a set. Visits only a few of them.
    ///
    /// @param next returns the set's first key at or after the given one, or null
    public boolean containsAll(Function<Bytes, @Nullable Bytes> next) {
        var key = next.apply(Bytes.EMPTY);
        while (key != null) {
            var span = around(key);
            if (span == null) {
                return false;
            }
            key = span.end == null ? null : next.apply(span.end);
        }
        return true;
    }
}
