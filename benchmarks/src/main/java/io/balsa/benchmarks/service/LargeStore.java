package io.balsa.benchmarks.service;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.storage.MemoryStore;
import io.balsa.kv.store.storage.rocksdb.RocksStore;
import io.balsa.raft.core.EntryId;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Fills a store, possibly beyond the size of the heap, and then reports the latency of random
/// writes and reads, with compaction and during a snapshot.
///
/// Options: `engine=rocksdb` or `memory`, `mib=…` of values, `directory=…` for RocksDB.
public final class LargeStore {
    private static final int VALUE_BYTES = 1_024;
    private static final int HISTORY_REVISIONS = 10_000;
    private static final int PAGE = 50;

    private final SplittableRandom random = new SplittableRandom(1);
    private final KvStore store;
    private final int keys;
    private long index;

    private LargeStore(KvStore store, int keys) {
        this.store = store;
        this.keys = keys;
    }

    public static void main(String... arguments) throws Exception {
        var keys =
                (int) (Long.parseLong(option(arguments, "mib", "1024")) * (1 << 20) / VALUE_BYTES);
        if (option(arguments, "engine", "rocksdb").equals("memory")) {
            new LargeStore(new KvStore(new MemoryStore()), keys).run();
            return;
        }
        var directory = Path.of(option(arguments, "directory", "target"));
        Files.createDirectories(directory);
        var runDirectory = Files.createTempDirectory(directory, "store-");
        try (var engine = RocksStore.create(runDirectory, true)) {
            new LargeStore(new KvStore(engine), keys).run();
        }
    }

    private static String option(String[] arguments, String name, String otherwise) {
        return Arrays.stream(arguments)
                .filter(argument -> argument.startsWith(name + "="))
                .map(argument -> argument.substring(name.length() + 1))
                .findFirst()
                .orElse(otherwise);
    }

    private void run() throws InterruptedException {
        System.out.printf(
                "%,d keys with %,d bytes each, heap of %,d MiB%n",
                keys, VALUE_BYTES, Runtime.getRuntime().maxMemory() >> 20);
        System.out.printf(
                "%-28s%12s%10s%10s%10s%10s%n", "µs", "per second", "p50", "p99", "p99.9", "max");
        measure("fill", keys, this::put);
        var operations = Math.max(10_000, keys / 20);
        measure("put", operations, _ -> put(random.nextInt(keys)));
        measure("get", operations, _ -> read(KeyRange.of(key(random.nextInt(keys))), 0));
        measure("list 50, counting the rest", operations / 10, _ -> list());
        var snapshot = snapshot();
        measure("put, during a snapshot", operations, _ -> put(random.nextInt(keys)));
        snapshot.join();
    }

    /// One command or query.
    @FunctionalInterface
    private interface Step {
        void run(int number);
    }

    private static void measure(String title, int count, Step step) {
        var latency = new Histogram(3);
        var start = System.nanoTime();
        for (var i = 0; i < count; i++) {
            var begin = System.nanoTime();
            step.run(i);
            latency.recordValue(System.nanoTime() - begin);
        }
        var seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("%-28s%,12.0f", title, count / seconds);
        for (var percentile : new double[] {50, 99, 99.9, 100}) {
            System.out.printf("%,10.0f", latency.getValueAtPercentile(percentile) / 1e3);
        }
        System.out.println();
    }

    private static Bytes key(int number) {
        return Bytes.of("key-%010d".formatted(number));
    }

    private void put(int number) {
        var value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        apply(CommandFormat.encode(new Put(key(number), Bytes.owning(value), false)));
        if (index % HISTORY_REVISIONS == 0) {
            apply(CommandFormat.encode(new Compact(store.revision())));
        }
    }

    private void apply(ByteBuffer command) {
        store.apply(new EntryId(1, ++index), command);
    }

    private void read(KeyRange range, long limit) {
        store.read(RangeQuery.of(range).limited(limit));
    }

    private void list() {
        read(KeyRange.from(key(random.nextInt(keys))), PAGE);
    }

    /// Writes a snapshot to a null stream, on another thread.
    private Thread snapshot() {
        var view = store.view();
        return Thread.ofPlatform()
                .start(() -> {
                    var start = System.nanoTime();
                    try (view) {
                        view.writeTo(OutputStream.nullOutputStream());
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                    var seconds = (System.nanoTime() - start) / 1e9;
                    System.out.printf("the snapshot took %.1f s%n", seconds);
                });
    }
}
