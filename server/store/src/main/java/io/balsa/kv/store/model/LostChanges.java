package io.balsa.kv.store.model;

import io.balsa.kv.store.model.ValueAddress.Range;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The changes that no member can read anymore, and that the log has declared lost. Their keys
/// still exist, with all their metadata, but whatever needs one of their values fails on every
/// member. Immutable.
public final class LostChanges {
    public static final LostChanges NONE = new LostChanges(new TreeMap<>());

    /// By their start. They neither overlap nor touch.
    private final NavigableMap<ValueAddress, Range> ranges;

    private LostChanges(NavigableMap<ValueAddress, Range> ranges) {
        this.ranges = ranges;
    }

    /// A copy with more ranges.
    public LostChanges with(Collection<Range> more) {
        var all = new ArrayList<>(ranges.values());
        all.addAll(more);
        all.removeIf(range -> !range.start().isBefore(range.end()));
        all.sort(Comparator.comparing(Range::start));
        var merged = new TreeMap<ValueAddress, Range>();
        for (var range : all) {
            var last = merged.isEmpty() ? null : merged.lastEntry().getValue();
            if (last == null || last.end().isBefore(range.start())) {
                merged.put(range.start(), range);
            } else if (last.end().isBefore(range.end())) {
                merged.put(last.start(), new Range(last.start(), range.end()));
            }
        }
        return new LostChanges(merged);
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /// 0 if it is empty.
    public long digest() {
        var digest = 0L;
        for (var range : ranges.values()) {
            for (var address : List.of(range.start(), range.end())) {
                digest =
                        StateHash.mix(
                                StateHash.mix(digest, address.revision()), address.subRevision());
            }
        }
        return digest;
    }

    /// In order.
    public List<Range> ranges() {
        return List.copyOf(ranges.values());
    }

    public boolean contains(KeyValue keyValue) {
        if (ranges.isEmpty()) {
            return false;
        }
        var address = ValueAddress.of(keyValue);
        return covers(new Range(address, address.next()));
    }

    public boolean covers(Range range) {
        var before = ranges.floorEntry(range.start());
        return before != null && !before.getValue().end().isBefore(range.end());
    }

    /// The first range that has a part of `revision` or of a later one; null if there is none.
    public @Nullable Range firstFrom(long revision) {
        return ranges.isEmpty()
                ? null
                : ranges.values().stream()
                        .filter(range -> range.lastRevision() >= revision)
                        .findFirst()
                        .orElse(null);
    }

    /// The last revision of which a part is lost; negative if there is none.
    public long lastRevision() {
        return ranges.isEmpty() ? -1 : ranges.lastEntry().getValue().lastRevision();
    }
}
