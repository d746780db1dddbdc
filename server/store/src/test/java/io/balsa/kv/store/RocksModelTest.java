package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.storage.rocksdb.RocksStore;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;

/// The same tests with the RocksDB engine.
class RocksModelTest extends ModelTest {
    @TempDir private static @Nullable Path directory;
    private static @Nullable RocksStore engine;

    @BeforeAll
    static void open() throws IOException {
        engine = RocksStore.create(requireNonNull(directory).resolve("store"), true);
    }

    @AfterAll
    static void close() {
        requireNonNull(engine).close();
    }

    @Override
    LoggedStore create() {
        requireNonNull(engine).clear();
        return new LoggedStore(new KvStore(engine));
    }

    /// Fewer, because these are slower.
    static LongStream seeds() {
        return ModelTest.seeds().limit(100);
    }

    @Test
    void interoperatesWithTheInMemoryEngine() throws IOException {
        for (var seed = 0; seed < 20; seed++) {
            var random = new RandomCommands(seed);
            var memory = new LoggedStore();
            var rocks = create();
            apply(random, memory, rocks);
            assertThat(snapshot(rocks)).isEqualTo(snapshot(memory));

            apply(random, memory);
            apply(new RandomCommands(seed + 1_000), rocks); // Align the log indexes.
            rocks.store.restore(new ByteArrayInputStream(snapshot(memory)));
            apply(random, memory, rocks);
        }
    }

    private static void apply(RandomCommands random, LoggedStore... stores) {
        for (var i = 0; i < 100; i++) {
            var command = random.encoded();
            var first = stores[0].apply(command.duplicate());
            for (var j = 1; j < stores.length; j++) {
                assertThat(stores[j].apply(command.duplicate())).isEqualTo(first);
                assertThat(stores[j].store.stateDigest()).isEqualTo(stores[0].store.stateDigest());
            }
        }
    }

    private static byte[] snapshot(LoggedStore store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = store.store.view()) {
            view.writeTo(bytes);
        }
        return bytes.toByteArray();
    }

    /// Otherwise a growing store would never be compacted, and all its data would stay on the heap.
    @Test
    void countsTheChangesInMemoryAsHistory() {
        var rocks = create();
        for (var i = 0; i < 2_000; i++) {
            rocks.put("key-" + i, "v".repeat(1_000));
        }
        assertThat(rocks.store.historyBytes()).isBetween(2_000_000L, 2_500_000L);

        rocks.apply(CommandFormat.encode(new Command.Compact(rocks.store.revision() - 99)));

        assertThat(rocks.store.historyBytes()).isBetween(100_000L, 125_000L);
    }
}
