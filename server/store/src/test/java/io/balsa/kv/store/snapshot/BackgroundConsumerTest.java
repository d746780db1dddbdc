package io.balsa.kv.store.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

class BackgroundConsumerTest {
    private static final int MANY = 50_000;

    private final List<Long> taken = new ArrayList<>();

    @Test
    void keepsTheOrder() throws IOException {
        for (var count : List.of(0, 1, 1024, MANY)) {
            taken.clear();
            BackgroundConsumer.of(consumer -> pass(count, consumer)).forEach(this::take);
            assertThat(taken)
                    .containsExactlyElementsOf(LongStream.range(0, count).boxed().toList());
        }
    }

    @Test
    void throwsWhatTheConsumerThrew() {
        var pipeline = BackgroundConsumer.of(consumer -> pass(MANY, consumer));
        assertThatThrownBy(() ->
                        pipeline.forEach(keyValue -> {
                            take(keyValue);
                            if (taken.size() == MANY / 2) {
                                throw new IllegalArgumentException("half");
                            }
                        }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("half");
        assertThat(taken).hasSize(MANY / 2);
    }

    @Test
    void stopsCallingTheConsumerWhenTheSourceFails() {
        var pipeline =
                BackgroundConsumer.of(consumer -> {
                    pass(MANY, consumer);
                    throw new IOException("the disk is gone");
                });
        assertThatThrownBy(() -> pipeline.forEach(this::take)).hasMessage("the disk is gone");
        assertThat(taken).hasSizeBetween(MANY - 1024, MANY);
    }

    private void take(KeyValue keyValue) {
        taken.add(keyValue.modRevision());
    }

    private static void pass(int count, Consumer<KeyValue> consumer) {
        LongStream.range(0, count)
                .mapToObj(i -> new KeyValue(Bytes.of("key"), Bytes.EMPTY, i, i, 1))
                .forEach(consumer);
    }
}
