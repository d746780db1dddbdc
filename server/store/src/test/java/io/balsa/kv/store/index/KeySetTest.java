package io.balsa.kv.store.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class KeySetTest {
    private static final List<Bytes> BOUNDS =
            Stream.of("a", "b", "b\0", "c", "d").map(Bytes::of).toList();
    private static final List<Bytes> KEYS =
            Stream.of("A", "a", "aa", "b", "b\0", "ba", "c", "ca", "d", "da")
                    .map(Bytes::of)
                    .toList();

    @Test
    void theGapsOfARangeAreItsKeysThatNoAddedRangeHas() {
        var ranges = ranges();
        for (var first : ranges) {
            for (var second : ranges) {
                var set = new KeySet(List.of(first, second));
                for (var wanted : ranges) {
                    var found = new ArrayList<Bytes>();
                    set.forEachGap(
                            wanted,
                            gap -> {
                                found.addAll(KEYS.stream().filter(gap::contains).toList());
                                return true;
                            });

                    assertThat(found)
                            .as("%s without %s and %s", wanted, first, second)
                            .isEqualTo(
                                    KEYS.stream()
                                            .filter(wanted::contains)
                                            .filter(key ->
                                                    !first.contains(key) && !second.contains(key))
                                            .toList());
                }
            }
        }
    }

    private static List<KeyRange> ranges() {
        var ranges = new ArrayList<KeyRange>();
        for (var start : BOUNDS) {
            ranges.add(KeyRange.of(start));
            ranges.add(new KeyRange(start, KeyRange.ALL.end()));
            BOUNDS.stream()
                    .filter(end -> start.compareTo(end) < 0)
                    .forEach(end -> ranges.add(new KeyRange(start, end)));
        }
        return ranges;
    }
}
