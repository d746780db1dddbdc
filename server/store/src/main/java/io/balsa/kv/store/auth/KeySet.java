package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.Function;

/// A union of key ranges.
final class KeySet {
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

    KeySet(Collection<KeyRange> ranges) {
        var sorted = ranges.stream().map(Span::of).sorted(Comparator.comparing(Span::start));
        sorted.forEach(next -> {
            var last = spans.isEmpty() ? null : spans.lastEntry().getValue();
            if (last == null || !last.reaches(next.start)) {
                spans.put(next.start, next);
            } else if (!last.reaches(next.end)) {
                spans.put(last.start, new Span(last.start, next.end));
            }
        });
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

    boolean contains(KeyRange keys) {
        var wanted = Span.of(keys);
        var span = around(wanted.start);
        return span != null && span.reaches(wanted.end);
    }

    /// Whether it contains every key of a set. Visits only a few of them.
    ///
    /// @param next returns the set's first key at or after the given one, or null
    boolean containsAll(Function<Bytes, @Nullable Bytes> next) {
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
