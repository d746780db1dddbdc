package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A store restored from a snapshot is indistinguishable from the original.
class KvSnapshotTest {
    private static final SessionLimits LIMITS = new SessionLimits(3, 4, 2_000);

    private static void apply(LoggedStore store, RandomCommands random, int count) {
        for (var i = 0; i < count; i++) {
            store.apply(random.encoded());
        }
    }

    @Test
    void aRestoredStoreBehavesLikeTheOriginal() throws Exception {
        for (var seed = 0; seed < 50; seed++) {
            var random = new RandomCommands(seed);
            var original = new LoggedStore(LIMITS);
            apply(original, random, 200);
            var restored = new LoggedStore(LIMITS);
            apply(restored, new RandomCommands(seed), 100);
            for (var i = 0; i < 100; i++) {
                restored.apply(ByteBuffer.allocate(0)); // Aligns the log indexes.
            }
            original.checkpointAndClean();

            Snapshots.install(original.store, restored.store);

            assertThat(restored.store.digest()).isEqualTo(original.store.digest());
            assertThat(restored.store.stateDigest()).isEqualTo(original.store.stateDigest());
            assertThat(restored.store.revision()).isEqualTo(original.store.revision());
            assertSameHistory(restored, original);
            for (var i = 0; i < 200; i++) {
                var command = random.encoded();
                assertThat(restored.apply(command.duplicate())).isEqualTo(original.apply(command));
            }
            assertThat(restored.store.digest()).isEqualTo(original.store.digest());
            assertThat(restored.store.stateDigest()).isEqualTo(original.store.stateDigest());
        }
    }

    private static void assertSameHistory(LoggedStore one, LoggedStore other) throws Exception {
        var from = other.store.changes().compactedRevision();
        assertThat(one.store.changes().compactedRevision()).isEqualTo(from);
        assertThat(one.changesFrom(from)).isEqualTo(other.changesFrom(from));
        for (var revision = 1L; revision <= other.store.revision(); revision++) {
            var query = RangeQuery.of(KeyRange.ALL).at(revision);
            assertThat(one.store.read(query)).isEqualTo(other.store.read(query));
        }
    }

    @Test
    void equalStatesHaveEqualBytes() throws Exception {
        var one = new LoggedStore(LIMITS);
        var other = new LoggedStore(LIMITS);
        apply(one, new RandomCommands(3), 300);
        apply(other, new RandomCommands(3), 300);

        assertThat(Snapshots.of(one.store)).isEqualTo(Snapshots.of(other.store));
    }

    /// Thousands of keys, so that runs are split, joined and dropped while the view is open.
    @Test
    void theViewDoesNotShowWhatIsAppliedLater() throws Exception {
        var store = new LoggedStore();
        for (var i = 0; i < 5_000; i++) {
            store.put("key-" + i, "value");
        }
        var before = Snapshots.of(store.store);

        try (var view = store.store.view()) {
            for (var i = 0; i < 5_000; i += 2) {
                store.delete("key-" + i);
                store.put("new-" + i, "value");
                store.put("key-" + (i + 1), "other");
            }
            var bytes = new ByteArrayOutputStream();
            view.writeTo(bytes);

            assertThat(bytes.toByteArray()).isEqualTo(before);
        }
        assertThat(Snapshots.of(store.store)).isNotEqualTo(before);
    }

    @Test
    void rejectsTruncatedSnapshotsAndUnknownFormats() throws Exception {
        var store = new LoggedStore(LIMITS);
        apply(store, new RandomCommands(5), 100);
        var bytes = Snapshots.of(store.store);
        var other = bytes.clone();
        other[3] = 99;

        for (var length = 0; length < bytes.length; length += 7) {
            var cut = new ByteArrayInputStream(Arrays.copyOf(bytes, length));
            assertThatThrownBy(() -> new KvStore().restore(cut)).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> new KvStore().restore(new ByteArrayInputStream(other)))
                .hasMessageContaining("format 99");
        assertThatThrownBy(() ->
                        new KvStore()
                                .restore(
                                        new ByteArrayInputStream(
                                                Arrays.copyOf(bytes, bytes.length + 1))))
                .hasMessageContaining("trailing bytes");
    }
}
