package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueLoading.ValueSource;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

class ValueCacheTest {
    private static final int CAPACITY = 200 << 10;

    /// Each value is determined by its revision, so the "files" need not store it.
    private final ValueSource files =
            (keyValue, target) ->
                    value(keyValue.modRevision(), keyValue.valueSize()).writeTo(target);

    private final ValueCache cache = new ValueCache(files, CAPACITY);
    private long revision;

    private static Bytes value(long revision, int size) {
        var bytes = new byte[size];
        new SplittableRandom(revision).nextBytes(bytes);
        return Bytes.owning(bytes);
    }

    private KeyValue write(int size) {
        revision++;
        var entry =
                KeyValue.created(Bytes.of("key"), value(revision, size), revision, 0, 0)
                        .toBeStoredIn(cache);
        cache.onWritten(List.of(new KeyChange(entry, null)));
        return entry;
    }

    private static void assertHasItsValue(KeyValue keyValue) {
        assertThat(keyValue.value()).isEqualTo(value(keyValue.modRevision(), keyValue.valueSize()));
    }

    @Test
    void keepsTheNewestValuesAcrossChunksAndTheEndOfTheRing() {
        var written = IntStream.range(0, 20).mapToObj(_ -> write(50_000)).toList();

        assertThat(written.stream().filter(KeyValue::isLoaded).map(KeyValue::modRevision))
                .containsExactly(18L, 19L, 20L);
        written.forEach(ValueCacheTest::assertHasItsValue);
        assertThat(cache.misses()).isEqualTo(17);
        assertThat(cache.bytes()).isLessThanOrEqualTo(CAPACITY);
    }

    @Test
    void aValueInUseOutlastsManyWrites() {
        var hot = write(1_000);
        var cold = write(1_000);

        for (var i = 0; i < 100; i++) {
            write(10_000);
            assertThat(hot.ifLoaded()).isNotNull();
        }

        assertThat(cold.isLoaded()).isFalse();
        assertHasItsValue(hot);
    }

    @Test
    void aValueLargerThanTheCacheEvictsNothing() {
        var small = write(1_000);

        var large = write(CAPACITY + 1);

        assertThat(large.loaded().value()).isEqualTo(value(2, CAPACITY + 1));
        assertThat(large.isLoaded()).isFalse();
        assertThat(small.isLoaded()).isTrue();
    }

    @Test
    void aReaderNeverSeesAValueThatIsBeingOverwritten() {
        var size = CAPACITY / 2;
        var values = List.of(value(1, size), value(2, size));
        var source =
                new ValueCache(
                        (keyValue, target) ->
                                values.get((int) keyValue.modRevision()).writeTo(target),
                        CAPACITY);
        IntFunction<Runnable> loadsItsValue =
                index ->
                        () -> {
                            var value = values.get(index);
                            var entry =
                                    KeyValue.created(Bytes.of("key"), value, index, 0, 0)
                                            .toBeStoredIn(source);
                            source.onWritten(List.of(new KeyChange(entry, null)));
                            for (var i = 0; i < 2_000; i++) {
                                assertThat(entry.loaded().value().equals(value)).isTrue();
                            }
                        };

        // The cache holds only one of the two, so each load overwrites what the other is copying.
        var other = CompletableFuture.runAsync(loadsItsValue.apply(0));
        loadsItsValue.apply(1).run();
        other.join();
    }
}
