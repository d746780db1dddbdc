package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

class StoreContentTest {
    private final MemoryDisk disk = new MemoryDisk();
    private final KvStore store = new KvStore(disk, LoggedStore.TINY);

    /// A backup that was never compacted.
    private record Backup(long revision, Consumer<Consumer<KeyValue>> rows)
            implements StoreContent {
        @Override
        public long compactedRevision() {
            return -1;
        }

        @Override
        public List<Lease> leases() {
            return List.of();
        }

        @Override
        public AuthState auth() {
            return AuthState.EMPTY;
        }

        @Override
        public void keyValues(Consumer<KeyValue> consumer) {}

        @Override
        public void changes(Consumer<KeyValue> consumer) {
            rows.accept(consumer);
        }

        @Override
        public void keyValuesAt(long at, Consumer<KeyValue> consumer) {
            throw new UnsupportedOperationException();
        }
    }

    private static List<KeyValue> keyValuesAt(KvStore store, long revision) throws IOException {
        var found = new ArrayList<KeyValue>();
        store.content().keyValuesAt(revision, found::add);
        return found;
    }

    @Test
    void aRestoreDoesNotHoldTheValuesOfOneHugeRevision() throws IOException {
        var value = Bytes.owning(new byte[10_000]);
        var loadedMax = new long[1];
        Consumer<Consumer<KeyValue>> rows =
                consumer -> {
                    for (var i = 0; i < 100; i++) {
                        consumer.accept(KeyValue.created(Bytes.of("key " + i), value, 2, i, 0));
                        loadedMax[0] = Math.max(loadedMax[0], loadedValues());
                    }
                };

        store.restore(new Backup(2, rows));

        assertThat(loadedMax[0]).isEqualTo(1);
        assertThat(keyValuesAt(store, 2)).hasSize(100).allMatch(it -> it.value().equals(value));
    }

    private long loadedValues() {
        var all = new ArrayList<KeyValue>();
        store.scan(KeyRange.ALL, all::add);
        return all.stream().filter(KeyValue::isLoaded).count();
    }

    @Test
    void passesMoreKeysThanOneSliceHoldsInRevisionOrder() throws IOException {
        var written =
                IntStream.range(0, 140_000)
                        .mapToObj(i ->
                                KeyValue.created(
                                        Bytes.of(Integer.toHexString(Integer.reverse(i))),
                                        Bytes.EMPTY,
                                        2 + i / 1_000,
                                        i % 1_000,
                                        0))
                        .toList();
        store.restore(new Backup(written.getLast().modRevision(), written::forEach));

        assertThat(keyValuesAt(store, store.revision())).isEqualTo(written);
    }

    /// A forged backup may change a key twice in one revision, skip versions and revisions, or
    /// delete keys that do not exist.
    @Test
    void anImplausibleHistoryIsRestoredAsItIs() throws IOException {
        for (var seed = 0; seed < 300; seed++) {
            var rows = implausibleRows(new SplittableRandom(seed));
            var last = rows.getLast().modRevision();
            var files = new MemoryDisk();
            var imported = new KvStore(files, LoggedStore.TINY);
            imported.restore(new Backup(last, rows::forEach));
            var started = new KvStore(files, LoggedStore.TINY);
            started.restore(new ByteArrayInputStream(Snapshots.of(imported)));

            for (var revision = 2; revision <= last; revision++) {
                assertThat(keyValuesAt(started, revision))
                        .as("seed %d, revision %d", seed, revision)
                        .isEqualTo(latest(rows, revision));
            }
        }
    }

    private static List<KeyValue> implausibleRows(SplittableRandom random) {
        var rows = new ArrayList<KeyValue>();
        var revision = 2L;
        for (var subRevision = 0; subRevision < 30; subRevision++) {
            revision += random.nextInt(3);
            var key = Bytes.of("key " + random.nextInt(3));
            var value = Bytes.of("value " + subRevision);
            var created = random.nextLong(1, revision + 1);
            var version = random.nextLong(1, random.nextBoolean() ? 3 : 1L << 62);
            rows.add(
                    random.nextInt(3) == 0
                            ? KeyValue.deleted(key, revision)
                            : new KeyValue(key, value, created, revision, version, 0, subRevision));
        }
        return rows;
    }

    private static List<KeyValue> latest(List<KeyValue> rows, long revision) {
        var latest = new HashMap<Bytes, KeyValue>();
        rows.stream()
                .filter(row -> row.modRevision() <= revision)
                .forEach(row -> latest.put(row.key(), row));
        return latest.values().stream()
                .filter(row -> row.version() > 0)
                .sorted(KeyValue.REVISION_ORDER)
                .toList();
    }
}
