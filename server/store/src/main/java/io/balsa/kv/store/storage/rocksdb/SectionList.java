package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.storage.LatestKeyValues;

import java.util.List;
import java.util.function.ToLongFunction;

/// Counts keys and bytes in ranges, using per-section totals.
abstract class SectionList implements LatestKeyValues {
    /// Marks a section that must be read.
    private static final long UNKNOWN = -1;

    /// In key order. The first one starts before all keys.
    final List<Section> sections;

    SectionList(List<Section> sections) {
        this.sections = sections;
    }

    /// Sums `measure` over the key-values in a range, without reading the values.
    abstract long measure(KeyRange keys, KeyValueMeasure measure);

    /// A quantity to sum over key-values.
    @FunctionalInterface
    interface KeyValueMeasure {
        /// The contribution of one key-value.
        ///
        /// @param bytes of key and value
        long of(long modRevision, long bytes);
    }

    @Override
    public long count(KeyRange keys) {
        return sum(keys, Section::size, (_, _) -> 1);
    }

    @Override
    public long bytes(KeyRange keys) {
        return sum(keys, Section::bytes, (_, bytes) -> bytes);
    }

    @Override
    public long countUntil(long revision, KeyRange keys) {
        return sum(
                keys,
                section -> section.newest() <= revision ? section.size() : UNKNOWN,
                (modRevision, _) -> modRevision <= revision ? 1 : 0);
    }

    private long sum(KeyRange keys, ToLongFunction<Section> whole, KeyValueMeasure each) {
        if (keys.isSingle()) {
            var keyValue = get(keys.key());
            return keyValue == null ? 0 : each.of(keyValue.modRevision(), keyValue.bytes());
        }
        if (keys.isEmpty() || sections.isEmpty()) {
            return 0;
        }
        var sum = 0L;
        for (var i = indexOfSection(keys.key()); i < sections.size(); i++) {
            var section = sections.get(i);
            if (!keys.isUnbounded() && section.first().compareTo(keys.end()) >= 0) {
                break;
            }
            var known = isWithin(i, keys) ? whole.applyAsLong(section) : UNKNOWN;
            sum += known == UNKNOWN ? measure(common(i, keys), each) : known;
        }
        return sum;
    }

    private boolean isWithin(int index, KeyRange keys) {
        return keys.key().compareTo(sections.get(index).first()) <= 0
                && (keys.isUnbounded()
                        || (index + 1 < sections.size()
                                && sections.get(index + 1).first().compareTo(keys.end()) <= 0));
    }

    /// The keys of a section.
    final KeyRange range(int index) {
        var first = sections.get(index).first();
        return index + 1 < sections.size()
                ? new KeyRange(first, sections.get(index + 1).first())
                : KeyRange.from(first);
    }

    /// The intersection of a section with `keys`.
    private KeyRange common(int index, KeyRange keys) {
        var range = range(index);
        var first = range.key().compareTo(keys.key()) < 0 ? keys.key() : range.key();
        var isClipped =
                range.isUnbounded()
                        || (!keys.isUnbounded() && keys.end().compareTo(range.end()) < 0);
        return new KeyRange(first, isClipped ? keys.end() : range.end());
    }

    /// The section that holds or would hold `key`.
    final int indexOfSection(Bytes key) {
        var low = 1;
        var high = sections.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (sections.get(middle).first().compareTo(key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
