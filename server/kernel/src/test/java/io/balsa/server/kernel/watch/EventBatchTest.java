package io.balsa.server.kernel.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

class EventBatchTest {
    private int encodings;

    private final EventBatch batch =
            new EventBatch(
                    List.of(event(5), event(5), event(6)), new SharedPin(new KvStore().pin()));

    @Test
    void watchesThatWantEverythingShareTheBatch() {
        assertThat(batch.select(5, Filter.NOTHING)).isSameAs(batch);
        batch.encoded(false);
        batch.encoded(false);
        assertThat(encodings).isEqualTo(3);
    }

    @Test
    void aWatchGetsNothingFromBeforeItsNextRevision() {
        assertThat(batch.select(6, Filter.NOTHING))
                .isNotNull()
                .extracting(EventBatch::events)
                .isEqualTo(List.of(batch.events().getLast()));
        assertThat(batch.select(7, Filter.NOTHING)).isNull();
    }

    @Test
    void aWatchGetsNoFilteredEvents() {
        assertThat(batch.select(5, Filter.PUTS)).isNull();
        assertThat(batch.select(5, Filter.DELETES)).isNotNull();
    }

    @Test
    void encodesTheEventsOneAfterTheOther() {
        assertThat(batch.encoded(false)).containsExactly("5,5,6,".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void clientsThatRetainItAreChargedOnceUntilTheLastReleasesIt() {
        var reserved = new AtomicLong();
        EventBatch.Budget<RuntimeException> budget =
                bytes -> {
                    reserved.addAndGet(bytes);
                    return () -> reserved.addAndGet(-bytes);
                };

        batch.retain(budget);
        var once = reserved.get();
        batch.retain(budget);
        batch.release();

        assertThat(reserved.get()).isPositive().isEqualTo(once);
        batch.release();
        assertThat(reserved.get()).isZero();
    }

    private WatchEvent event(long revision) {
        var keyValue = new KeyValue(Bytes.of("key"), Bytes.of("value"), revision, revision, 1);
        return new WatchEvent(
                new KeyChange(keyValue, null),
                0,
                (change, _) -> {
                    encodings++;
                    return (change.keyValue().modRevision() + ",").getBytes(StandardCharsets.UTF_8);
                });
    }
}
