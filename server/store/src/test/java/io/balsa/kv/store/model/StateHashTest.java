package io.balsa.kv.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateHashTest {
    private static KeyValue pair(String key, String value) {
        return KeyValue.created(Bytes.of(key), Bytes.of(value), 7, 0, 0);
    }

    @Test
    void tellsPairsApart() {
        var pair = pair("ab", "c");

        assertThat(
                        new long[] {
                            StateHash.of(pair),
                            StateHash.of(pair("a", "bc")),
                            StateHash.of(pair("ab", "d")),
                            StateHash.of(pair.overwritten(Bytes.of("c"), 7, 0, 0)),
                            StateHash.of(KeyValue.created(Bytes.of("ab"), Bytes.of("c"), 8, 0, 0))
                        })
                .doesNotHaveDuplicates();
    }

    /// Prints the cost of overwriting a pair of 116 bytes. The limit is far above it, because
    /// machines may be busy.
    @Test
    void costsNextToNothing() {
        var old = pair("a key of 16 byte", "x".repeat(100));
        var next = old.overwritten(old.value(), 8, 0, 0);
        var digest = 0L;
        var count = 10_000;
        var quickest = Long.MAX_VALUE;
        for (var round = 0; round < 300; round++) {
            var begun = System.nanoTime();
            for (var i = 0; i < count; i++) {
                digest += StateHash.of(next) - StateHash.of(old);
            }
            quickest = Math.min(quickest, (System.nanoTime() - begun) / count);
        }

        System.out.printf("a put: %d ns, digest %d%n", quickest, digest);
        assertThat(quickest).isLessThan(10_000);
    }
}
