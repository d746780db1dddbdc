package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.kv.store.snapshot.StateMerger;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.SplittableRandom;

/// A base with deltas restores and merges to the same state as a full snapshot.
class KvDeltaTest {
    private static final SessionLimits LIMITS = new SessionLimits(3, 4, 2_000);

    private final ByteArrayOutputStream stored = new ByteArrayOutputStream();

    private static LoggedStore store() {
        var store = new LoggedStore(LIMITS);

        for (var i = 0; i < 500; i++) {
            store.put("key-" + i, "value".repeat(5));
        }
        return store;
    }

    /// Stores a delta if there is one, otherwise a full snapshot. Returns true for a delta.
    private boolean save(KvStore store) throws IOException {
        var delta = store.delta();
        if (delta == null) {
            stored.reset();
        }
        try (var view = delta == null ? store.view() : delta) {
            view.writeTo(stored);
            view.onStored();
        }
        return delta != null;
    }

    private KvStore restored(KvStore original) throws IOException {
        return Snapshots.install(stored.toByteArray(), original, new LoggedStore(LIMITS).store);
    }

    private byte[] merged() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var content = stored.toByteArray();
        new StateMerger().merge(() -> new ByteArrayInputStream(content), bytes);
        return bytes.toByteArray();
    }

    private void assertIsStored(KvStore store) throws IOException {
        var restored = restored(store);
        assertThat(restored.digest()).isEqualTo(store.digest());
        assertThat(restored.stateDigest()).isEqualTo(store.stateDigest());
        assertThat(Snapshots.of(restored)).isEqualTo(Snapshots.of(store));
        assertThat(merged()).isEqualTo(Snapshots.of(store));
    }

    @Test
    void restoresAndMergesLikeAFullSnapshot() throws IOException {
        var deltas = 0;
        for (var seed = 0; seed < 20; seed++) {
            var random = new SplittableRandom(seed);
            var commands = new RandomCommands(seed);
            var store = store();
            for (var round = 0; round < 8; round++) {
                for (var i = random.nextInt(40); i > 0; i--) {
                    change(store, random, commands);
                }
                deltas += save(store.store) ? 1 : 0;
                assertIsStored(store.store);
                if (random.nextInt(5) == 0) {
                    store.store.restore(new ByteArrayInputStream(stored.toByteArray()));
                }
            }
        }
        assertThat(deltas).isGreaterThan(80);
    }

    private static void change(
            LoggedStore store, SplittableRandom random, RandomCommands commands) {
        var key = "key-" + random.nextInt(600);
        switch (random.nextInt(12)) {
            case 0, 1 -> store.delete(key);
            case 2 -> {
                var revision = store.store.revision() - random.nextInt(80);
                store.apply(CommandFormat.encode(new Compact(revision)));
            }
            case 3 -> store.apply(CommandFormat.encode(commands.leaseCommand()));
            case 4 -> store.apply(commands.encoded());
            default -> store.put(key, "value-" + random.nextInt());
        }
    }

    @Test
    void aDeltaIsProportionalToTheChanges() throws IOException {
        var store = store();
        assertThat(save(store.store)).isFalse();
        var before = stored.size();
        store.put("key-7", "new");

        assertThat(save(store.store)).isTrue();

        assertThat(stored.size() - before).isLessThan(300);
        assertIsStored(store.store);
    }

    /// The index no longer knows what was deleted.
    @Test
    void writesEverythingAfterACompactionBeyondTheLastSnapshot() throws IOException {
        var store = store();
        save(store.store);
        store.delete("key-7");
        store.put("key-8", "new");
        store.apply(CommandFormat.encode(new Compact(store.store.revision())));

        assertThat(save(store.store)).isFalse();

        assertIsStored(store.store);
    }

    @Test
    void writesEverythingWhenMuchChangedOrAViewWasNotStored() throws IOException {
        var store = store();
        assertThat(store.store.delta()).isNull();
        store.store.view().close();
        assertThat(store.store.delta()).isNull();
        save(store.store);
        for (var i = 0; i < 4_000; i++) {
            store.put("key-" + i % 500, "other");
        }

        assertThat(store.store.delta()).isNull();
    }

    /// A full snapshot includes the history.
    @Test
    void usesADeltaWhenFewKeysHaveALongHistory() throws IOException {
        var store = store();
        for (var i = 0; i < 5_500; i++) {
            store.put("key-7", "value".repeat(5));
            if (i == 5_000) {
                save(store.store);
            }
        }
        store.apply(CommandFormat.encode(new Compact(1_000)));

        assertThat(save(store.store)).isTrue();
        assertIsStored(store.store);
    }

    /// After a failure, the next delta covers everything since the last stored one.
    @Test
    void deltasMayOverlap() throws IOException {
        var store = store();
        save(store.store);
        store.put("key-7", "once");
        var late = requireNonNull(store.store.delta());
        store.put("key-7", "twice");
        store.delete("key-8");
        late.writeTo(stored);
        late.close();

        save(store.store);

        assertIsStored(store.store);
    }

    @Test
    void rejectsADeltaAfterAGap() throws IOException {
        var store = store();
        save(store.store);
        var base = stored.toByteArray();
        store.put("key-7", "once");
        save(store.store);
        stored.reset();
        store.put("key-7", "twice");
        var last = requireNonNull(store.store.delta());
        stored.writeBytes(base);
        last.writeTo(stored);

        assertThatThrownBy(() -> restored(store.store)).hasMessageContaining("continues revision");
    }
}
