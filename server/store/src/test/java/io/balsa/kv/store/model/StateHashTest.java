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
}
