package io.balsa.kv.store.index;

import io.balsa.kv.store.index.OrderedKeyValues.LatestKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// A searchable list of sorted runs, each with a few hundred key-values.
///
/// A lookup is a binary search for the run and another within it. Counting a range sums the sizes
/// of the runs between its ends, which a tree of single entries cannot do. This keeps the count in
/// every range response cheap.
abstract class SortedRunList implements LatestKeyValues {
    /// In key order; none is empty.
    final List<SortedRun> runs;

    SortedRunList(List<SortedRun> runs) {
        this.runs = runs;
    }

    /// The number of keys.
    public abstract long size();

    /// Bytes of all keys and values.
    public abstract long bytes();

    @Override
    public @Nullable KeyValue get(Bytes key) {
        return runs.isEmpty() ? null : runs.get(indexOfRun(key)).get(key);
    }

    @Override
    public long count(KeyRange keys) {
        if (keys.isSingle()) {
            return get(keys.key()) == null ? 0 : 1;
        }
        if (keys.isEmpty()) {
            return 0;
        }
        return (keys.isUnbounded() ? size() : countBefore(keys.end())) - countBefore(keys.key());
    }

    @Override
    public long countUntil(long revision, KeyRange keys) {
        if (keys.isSingle()) {
            var keyValue = get(keys.key());
            return keyValue != null && keyValue.modRevision() <= revision ? 1 : 0;
        }
        if (keys.isEmpty() || runs.isEmpty()) {
            return 0;
        }
        var count = 0L;
        var first = indexOfRun(keys.key());
        var last = keys.isUnbounded() ? runs.size() - 1 : indexOfRun(keys.end());
        for (var i = first; i <= last; i++) {
            var run = runs.get(i);
            var from = i == first ? run.slot(keys.key()) : 0;
            var isWhole = i < last || keys.isUnbounded();
            count += run.countUntil(revision, from, isWhole ? run.size() : run.slot(keys.end()));
        }
        return count;
    }

    @Override
    public long bytes(KeyRange keys) {
        if (keys.isSingle()) {
            var keyValue = get(keys.key());
            return keyValue == null ? 0 : keyValue.bytes();
        }
        if (keys.isEmpty()) {
            return 0;
        }
        return (keys.isUnbounded() ? bytes() : bytesBefore(keys.end())) - bytesBefore(keys.key());
    }

    @Override
    public void scan(KeyRange keys, Visitor visitor) {
        if (keys.isSingle()) {
            var keyValue = get(keys.key());
            if (keyValue != null) {
                var _ = visitor.visit(keyValue);
            }
            return;
        }
        if (keys.isEmpty() || runs.isEmpty()) {
            return;
        }
        var index = indexOfRun(keys.key());
        var slot = runs.get(index).slot(keys.key());
        for (; index < runs.size(); index++, slot = 0) {
            var run = runs.get(index);
            // Most keys of a long range need not be fetched from memory just to be compared.
            var end =
                    keys.isUnbounded() || run.isBefore(keys.end())
                            ? run.size()
                            : run.slot(keys.end());
            for (; slot < end; slot++) {
                if (!visitor.visit(run.at(slot))) {
                    return;
                }
            }
            if (end < run.size()) {
                return;
            }
        }
    }

    @Override
    public void forEachChangedSince(long revision, Consumer<KeyValue> consumer) {
        for (var run : runs) {
            for (var slot = 0; slot < run.size() && run.newestRevision() > revision; slot++) {
                if (run.at(slot).modRevision() > revision) {
                    consumer.accept(run.at(slot));
                }
            }
        }
    }

    private long countBefore(Bytes key) {
        if (runs.isEmpty()) {
            return 0;
        }
        var index = indexOfRun(key);
        return keysBefore(index) + runs.get(index).slot(key);
    }

    /// The number of keys in the runs before `index`.
    long keysBefore(int index) {
        var count = 0L;
        for (var i = 0; i < index; i++) {
            count += runs.get(i).size();
        }
        return count;
    }

    private long bytesBefore(Bytes key) {
        if (runs.isEmpty()) {
            return 0;
        }
        var index = indexOfRun(key);
        var run = runs.get(index);
        return bytesBefore(index) + run.bytesBefore(run.slot(key));
    }

    /// The bytes of keys and values in the runs before `index`.
    long bytesBefore(int index) {
        var bytes = 0L;
        for (var i = 0; i < index; i++) {
            bytes += runs.get(i).bytes();
        }
        return bytes;
    }

    /// The run that holds or would hold `key`: the last one that does not start after it.
    int indexOfRun(Bytes key) {
        var low = 1;
        var high = runs.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (!runs.get(middle).isAfter(key)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
