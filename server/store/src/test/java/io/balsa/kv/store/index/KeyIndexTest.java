package io.balsa.kv.store.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The index of the latest key-values equals a sorted map.
class KeyIndexTest {
    private static final int ROUNDS = 200;

    private final KeyIndex store = new KeyIndex();
    private final TreeMap<Bytes, KeyValue> map = new TreeMap<>();

    @Test
    void anEmptyStoreHasNothing() {
        assertThat(store.get(Bytes.of("k"))).isNull();
        assertThat(store.count(KeyRange.ALL)).isZero();
        assertThat(scan(KeyRange.ALL)).isEmpty();
        store.remove(Bytes.of("k"));
    }

    @Test
    void keysInAscendingOrder() {
        for (var i = 0; i < 5_000; i++) {
            put(i);
        }
        agree(5_000);
    }

    @Test
    void keysInDescendingOrder() {
        for (var i = 5_000; i > 0; i--) {
            put(i);
        }
        agree(5_000);
    }

    /// The quota charges a key for its share of a run that is well filled.
    @Test
    void theFewKeysThatDescendingDeletionsLeaveShareARun() {
        for (var i = 0; i < 5_000; i++) {
            put(i);
        }
        for (var i = 5_000; i > 0; i--) {
            if (i % 500 != 0) {
                remove(i);
            }
        }
        assertThat(store.runs).hasSize(1);
        agree(5_000);
    }

    @Test
    void growsAndShrinksAtRandom() {
        var random = new SplittableRandom(3);
        for (var puts = 9; puts > 0; puts -= 2) {
            for (var i = 0; i < 100 * ROUNDS; i++) {
                var number = random.nextInt(10_000);
                if (random.nextInt(10) < puts) {
                    put(number);
                } else {
                    remove(number);
                }
            }
            agree(10_000);
        }
    }

    /// A search skips the prefix that a run's keys share, and pads short keys with zeros.
    @Test
    void ordersKeysThatArePrefixesOfEachOtherOrEndInZeros() {
        var random = new SplittableRandom(8);
        for (var i = 0; i < 100 * ROUNDS; i++) {
            var bytes = new byte[random.nextInt(1, 12)];
            for (var at = 0; at < bytes.length; at++) {
                bytes[at] = (byte) (random.nextInt(3) - 1);
            }
            var key = Bytes.owning(bytes);
            assertThat(store.get(key)).isEqualTo(map.get(key));
            if (map.remove(key) == null) {
                map.put(key, KeyValue.created(key, Bytes.EMPTY, i + 2, 0, 0));
                store.put(map.get(key));
            } else {
                store.remove(key);
            }
        }
        assertThat(scan(KeyRange.ALL)).isEqualTo(List.copyOf(map.values()));
    }

    @Test
    void canBeEmptiedAndFilledAgain() {
        for (var i = 0; i < 3_000; i++) {
            put(i);
        }
        for (var i = 0; i < 3_000; i++) {
            remove((i * 7) % 3_000);
        }
        agree(3_000);
        put(1);
        agree(3_000);
    }

    @Test
    void rangesOfEverySizeAreRemoved() {
        var random = new SplittableRandom(4);
        for (var i = 0; i < ROUNDS; i++) {
            for (var j = 0; j < 3_000; j += 1 + random.nextInt(9)) {
                put(j);
            }
            var from = random.nextInt(-5, 3_005);
            var end = from + random.nextInt(1, 1 << random.nextInt(1, 12));
            store.removeAll(new KeyRange(key(from), key(end)));
            map.subMap(key(from), key(end)).clear();
            assertThat(scan(KeyRange.ALL)).isEqualTo(List.copyOf(map.values()));
        }
        agree(3_000);
        store.removeAll(KeyRange.ALL);
        map.clear();
        agree(3_000);
    }

    @Test
    void aFrozenViewDoesNotChange() {
        var random = new SplittableRandom(6);
        for (var i = 0; i < ROUNDS / 2; i++) {
            var frozen = store.freeze();
            var before = scan(KeyRange.ALL);
            for (var j = 0; j < 200; j++) {
                put(random.nextInt(3_000));
                remove(random.nextInt(3_000));
            }
            store.removeAll(new KeyRange(key(100), key(100 + random.nextInt(1_500))));
            map.subMap(key(100), key(1_600)).clear();
            scan(KeyRange.ALL).forEach(keyValue -> map.put(keyValue.key(), keyValue));

            var kept = new ArrayList<KeyValue>();
            frozen.scan(KeyRange.ALL, kept::add);
            assertThat(kept).containsExactlyElementsOf(before);
            assertThat(frozen.count(KeyRange.ALL)).isEqualTo(before.size());
        }
        agree(3_000);
    }

    @Test
    void countsKeysUpToARevision() {
        var random = new SplittableRandom(7);
        for (var i = 0; i < 4_000; i++) {
            put(random.nextInt(3_000));
        }
        for (var i = 0; i < 100; i++) {
            var revision = random.nextInt(3_500);
            var range = new KeyRange(key(random.nextInt(3_000)), key(random.nextInt(3_000)));
            assertThat(store.countUntil(revision, range))
                    .isEqualTo(
                            map.values().stream()
                                    .filter(keyValue -> range.contains(keyValue.key()))
                                    .filter(keyValue -> keyValue.modRevision() <= revision)
                                    .count());
        }
    }

    private void agree(int numbers) {
        assertThat(scan(KeyRange.ALL)).isEqualTo(List.copyOf(map.values()));
        assertThat(store.count(KeyRange.ALL)).isEqualTo(map.size());
        var random = new SplittableRandom(5);
        for (var i = 0; i < ROUNDS; i++) {
            var from = key(random.nextInt(-5, numbers + 5));
            var end = key(random.nextInt(-5, numbers + 5));
            assertThat(store.get(from)).isEqualTo(map.get(from));
            agree(KeyRange.from(from), map.tailMap(from).values());
            agree(
                    new KeyRange(from, end),
                    from.compareTo(end) < 0 ? map.subMap(from, end).values() : List.of());
        }
    }

    private void agree(KeyRange range, Collection<KeyValue> expected) {
        assertThat(store.count(range)).isEqualTo(expected.size());
        assertThat(store.bytes(range))
                .isEqualTo(expected.stream().mapToLong(KeyValue::bytes).sum());
        assertThat(scan(range)).isEqualTo(List.copyOf(expected));
    }

    private List<KeyValue> scan(KeyRange range) {
        var seen = new ArrayList<KeyValue>();
        store.scan(range, seen::add);
        return seen;
    }

    private void put(int number) {
        var keyValue =
                KeyValue.created(
                        key(number), Bytes.of("v".repeat(number % 5)), map.size() + 2, 0, 0);
        store.put(keyValue);
        map.put(keyValue.key(), keyValue);
    }

    private void remove(int number) {
        store.remove(key(number));
        map.remove(key(number));
    }

    private static Bytes key(int number) {
        return Bytes.of("%06d".formatted(number));
    }
}
