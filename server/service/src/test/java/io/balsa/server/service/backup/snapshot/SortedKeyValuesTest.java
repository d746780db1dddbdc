package io.balsa.server.service.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.log.DiskFullException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

class SortedKeyValuesTest {
    private static final Comparator<KeyValue> BY_KEY = Comparator.comparing(KeyValue::key);

    private final MemoryScratchFile file = new MemoryScratchFile();

    /// Many have the same key, and some values are larger than a buffer.
    private static List<KeyValue> keyValues() {
        var random = new SplittableRandom(1);
        var keyValues = new ArrayList<KeyValue>();
        for (var i = 0; i < 200; i++) {
            var value = new byte[random.nextInt(i % 20 == 0 ? 100_000 : 10)];
            random.nextBytes(value);
            var key = Bytes.of("key " + random.nextInt(50));
            keyValues.add(new KeyValue(key, Bytes.owning(value), i, i + 1L, i + 2L, i + 3L, i + 4));
        }
        return keyValues;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000, 200_000, Long.MAX_VALUE})
    void isStableForAnyHeapLimit(long heapBytes) throws IOException {
        var keyValues = keyValues();
        try (var sorted = SortedKeyValues.of(keyValues::forEach, BY_KEY, file.space(heapBytes))) {
            for (var pass = 0; pass < 2; pass++) {
                var found = new ArrayList<KeyValue>();
                sorted.forEach(found::add);
                assertThat(found).isEqualTo(keyValues.stream().sorted(BY_KEY).toList());
            }
        }
        assertThat(file.isOpen()).isFalse();
    }

    @Test
    void closesItsFileWhenTheDiskIsFull() {
        file.limitCapacity(100_000);
        assertThatThrownBy(() -> SortedKeyValues.of(keyValues()::forEach, BY_KEY, file.space(1)))
                .isInstanceOf(DiskFullException.class);
        assertThat(file.isOpen()).isFalse();
    }

    @Test
    void detectsACorruptFile() throws IOException {
        try (var sorted = SortedKeyValues.of(keyValues()::forEach, BY_KEY, file.space(2_000))) {
            file.flipLastBit();
            assertThatThrownBy(() -> sorted.forEach(_ -> {}))
                    .hasMessageContaining("a temporary file is corrupt");
        }
    }
}
