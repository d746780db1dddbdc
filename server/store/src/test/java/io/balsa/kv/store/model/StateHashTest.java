package io.balsa.kv.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateHashTest {
    private static KeyValue keyValue(String key, String value) {
        return KeyValue.created(Bytes.of(key), Bytes.of(value), 7, 0, 0);
    }

    @Test
    void distinguishesKeyValues() {
        var keyValue = keyValue("ab", "c");

        assertThat(
                        new long[] {
                            StateHash.of(keyValue),
                            StateHash.of(keyValue("a", "bc")),
                            StateHash.of(keyValue("ab", "d")),
                            StateHash.of(keyValue.overwritten(Bytes.of("c"), 7, 0, 0)),
                            StateHash.of(KeyValue.created(Bytes.of("ab"), Bytes.of("c"), 8, 0, 0))
                        })
                .doesNotHaveDuplicates();
    }

    /// Prints the cost of overwriting a 116-byte key-value. The limit is generous, because the
    /// machine may be busy.
    @Test
    void isCheap() {
        var old = keyValue("a key of 16 byte", "x".repeat(100));
        var next = old.overwritten(old.value(), 8, 0, 0);
        var digest = 0L;
        var count = 10_000;
        var fastest = Long.MAX_VALUE;
        for (var round = 0; round < 300; round++) {
            var start = System.nanoTime();
            for (var i = 0; i < count; i++) {
                digest += StateHash.of(next) - StateHash.of(old);
            }
            fastest = Math.min(fastest, (System.nanoTime() - start) / count);
        }

        System.out.printf("a put: %d ns, digest %d%n", fastest, digest);
        assertThat(fastest).isLessThan(10_000);
    }
}
