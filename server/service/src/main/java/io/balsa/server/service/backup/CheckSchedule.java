package io.balsa.server.service.backup;

import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.Timeline.Kind;
import io.balsa.server.service.backup.archive.ValueObject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Which objects to read back, and since when all that the latest state needs has been. Not
/// thread-safe.
final class CheckSchedule {
    /// What the latest state needs, with the Unix time before its last check; the longest ago comes
    /// first.
    private final SequencedMap<Item, Long> needed = new LinkedHashMap<>();

    /// Of one earlier checkpoint, and the changes up to the next.
    private final Deque<Item> older = new ArrayDeque<>();

    /// An object.
    ///
    /// @param values null unless it is a value object
    record Item(Kind kind, ObjectName name, @Nullable ValueObject values) {
        static Item of(Kind kind, ObjectName name) {
            return new Item(kind, name, null);
        }

        static Item of(ValueObject values) {
            return new Item(Kind.VALUES, values.name(), values.whole());
        }
    }

    /// Adds an object that was intact at this time, unless it is known.
    void add(Item item, long millis) {
        if (!needed.containsKey(item)) {
            var isOldest = needed.isEmpty() || millis < needed.firstEntry().getValue();
            var _ = isOldest ? needed.putFirst(item, millis) : needed.putLast(item, millis);
        }
    }

    void addOlder(Item item) {
        if (!needed.containsKey(item)) {
            older.add(item);
        }
    }

    boolean hasOlder() {
        return !older.isEmpty();
    }

    void clearOlder() {
        older.clear();
    }

    /// The needed objects of a kind.
    List<Item> all(Kind kind) {
        return needed.keySet().stream().filter(item -> item.kind == kind).toList();
    }

    void retain(Predicate<Item> isNeeded) {
        needed.keySet().removeIf(isNeeded.negate());
    }

    /// The next object; null if none is due.
    @Nullable Item due(long nowMillis, long periodMillis) {
        var first = needed.firstEntry();
        return first != null && Math.abs(nowMillis - first.getValue()) >= periodMillis
                ? first.getKey()
                : older.peekFirst();
    }

    void onChecked(Item item, long millis) {
        older.remove(item);
        if (needed.containsKey(item)) {
            needed.putLast(item, millis);
        }
    }

    /// All that is needed was intact at this Unix time or later; 0 if nothing is.
    long checkedMillis() {
        return needed.values().stream().mapToLong(Long::longValue).min().orElse(0);
    }
}
