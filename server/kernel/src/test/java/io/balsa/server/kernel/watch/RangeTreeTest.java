package io.balsa.server.kernel.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

class RangeTreeTest {
    private final SplittableRandom random = new SplittableRandom(5);
    private final RangeTree<KeyRange> tree = new RangeTree<>(new SplittableRandom(1));
    private final Set<KeyRange> all = new HashSet<>();

    /// Many ranges begin at the same key, many are inside each other, and some have no end.
    @Test
    void findsTheRangesThatContainAKey() {
        for (var i = 0; i < 20_000; i++) {
            if (random.nextInt(all.size() + 1) < 300) {
                var keys = range();
                all.add(keys);
                assertThat(tree.computeIfAbsent(keys, () -> keys)).isEqualTo(keys);
            } else {
                var keys = new ArrayList<>(all).get(random.nextInt(all.size()));
                all.remove(keys);
                tree.removeIf(keys, _ -> true);
            }
            if (i % 10 == 0) {
                check(key(100));
            }
        }
    }

    private void check(Bytes key) {
        var found = new ArrayList<KeyRange>();
        for (var next = tree.next(key, null); next != null; next = tree.next(key, next.keys())) {
            found.add(next.value());
        }
        var expected = new HashSet<>(all);
        expected.removeIf(keys -> !keys.contains(key));
        assertThat(found).hasSameSizeAs(expected);
        assertThat(new HashSet<>(found)).isEqualTo(expected);
    }

    private KeyRange range() {
        var from = random.nextInt(100);
        return random.nextInt(10) == 0
                ? KeyRange.from(key(from, from + 1))
                : new KeyRange(key(from, from + 1), key(from + 1, 102));
    }

    private Bytes key(int end) {
        return key(0, end);
    }

    private Bytes key(int from, int end) {
        return Bytes.of("%03d".formatted(random.nextInt(from, end)));
    }
}
