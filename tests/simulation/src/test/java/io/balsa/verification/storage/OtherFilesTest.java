package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.disk.TolerantDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/// A damaged file is rebuilt from copies that are faulty themselves.
class OtherFilesTest {
    private static final StoreOptions OPTIONS = StoreOptions.DEFAULT.withFileBytes(4_000_000);
    private static final int VALUE_BYTES = 10_000;

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    private final SimulatedDisk copy = new SimulatedDisk(new SplittableRandom(2));
    private KvStore store;
    private String file;

    /// The first file is truncated, and intact in the copy.
    @BeforeEach
    void damage() throws IOException {
        var original = new KvStore(disk, OPTIONS);
        for (var i = 1; i <= 410; i++) {
            var value = Bytes.of("x".repeat(VALUE_BYTES));
            var put = new Operation.Put(Bytes.of("key-" + i), value, false);
            var command = new Command.Execute(put, null, WorkLimits.NONE);
            var _ = original.apply(new EntryId(1, i), CommandFormat.encode(command));
        }
        var snapshot = new ByteArrayOutputStream();
        try (var view = original.view()) {
            view.writeTo(snapshot);
            view.onStored();
        }
        copy.copyFrom(disk);
        file = disk.list().getFirst();
        try (var truncated = disk.grow(file)) {
            truncated.truncate(1_000);
        }
        store = new KvStore(disk, OPTIONS);
        store.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    }

    @Test
    void aSalvageLosesNothingToATransientReadError() throws IOException {
        var reads = new int[1];

        salvage((_, _) -> ++reads[0] % 3 != 0);

        assertThat(store.upkeep().lost().ranges()).isEmpty();
        assertThat(store.upkeep().recheck()).isEmpty();
    }

    @Test
    void aSalvageLosesOnlyTheValueInAnUnreadableSector() throws IOException {
        var sector = 10 * VALUE_BYTES + VALUE_BYTES / 2;

        salvage((position, bytes) -> position <= sector && sector < position + bytes);

        assertThat(store.upkeep().lost().ranges())
                .extracting(lost -> List.of(lost.start().revision(), lost.end().revision()))
                .containsExactly(List.of(12L, 13L));
    }

    @Test
    void aFalseFileSizeDoesNotMakeARepairLoadADamagedRecordLength() throws IOException {
        try (var damaged = copy.open(file)) {
            damaged.write(0, ByteBuffer.allocate(Integer.BYTES).putInt(0, 100 << 20));
        }
        var reads = new ArrayList<Long>();
        // Unlike a finished file, a tail has no block table that would expose the size.
        var manifest = file.substring(0, file.indexOf('-')) + ".tail " + (1L << 40) + "\n";
        var other =
                new OtherFiles((name, position, bytes) -> {
                    reads.add(position);
                    return completedFuture(
                            name.endsWith(".manifest")
                                    ? StandardCharsets.UTF_8.encode(manifest)
                                    : readCopy(position, bytes));
                });
        assertThatIOException().isThrownBy(() -> store.upkeep().scrub(1_000));

        try (var rebuild = requireNonNull(store.upkeep().rebuild(file, List.of(other)))) {
            assertThat(requireNonNull(rebuild.advance(Integer.MAX_VALUE)).problems()).isNotEmpty();
        }

        assertThat(reads.size()).isBetween(2, 20);
    }

    /// Such a file is read from its start, and is larger than the cache of blocks.
    @Test
    void aRepairWaitsOnceForEachBlockOfAFileWithoutATable() throws IOException {
        try (var own = disk.grow(file);
                var cut = copy.grow(file)) {
            own.append(readCopy(own.size(), 3_500_000));
            cut.truncate(cut.size() - 1);
        }
        var manifest = file + " " + copy.open(file).size() + "\n";
        var responses = new ArrayDeque<Runnable>();
        var other =
                new OtherFiles((name, position, bytes) ->
                        CompletableFuture.supplyAsync(
                                () ->
                                        name.equals(file)
                                                ? readCopy(position, bytes)
                                                : StandardCharsets.UTF_8.encode(manifest),
                                responses::add));
        assertThatIOException().isThrownBy(() -> store.upkeep().scrub(1_000));

        try (var rebuild = requireNonNull(store.upkeep().rebuild(file, List.of(other)))) {
            for (var waits = 0; waits < 100 && store.upkeep().isDamaged(); waits++) {
                try {
                    var _ = rebuild.advance(Integer.MAX_VALUE);
                } catch (OtherFiles.Pending _) {
                    responses.forEach(Runnable::run);
                    responses.clear();
                }
            }
        }

        assertThat(store.upkeep().isDamaged()).isFalse();
    }

    private ByteBuffer readCopy(long position, int bytes) {
        try (var opened = copy.open(file)) {
            var content = ByteBuffer.allocate(bytes);
            opened.read(position, content);
            return content.flip();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    /// @param fails whether a read of the copy fails, by its position and size
    private void salvage(BiPredicate<Long, Integer> fails) throws IOException {
        var faulty =
                proxy(
                        Disk.class,
                        (_, method, arguments) ->
                                method.getName().equals("open")
                                        ? faulty(copy.open((String) arguments[0]), fails)
                                        : method.invoke(copy, arguments));
        store.upkeep()
                .salvage(List.of(OtherFiles.on(disk), OtherFiles.on(new TolerantDisk(faulty))));
    }

    private static DiskFile faulty(DiskFile file, BiPredicate<Long, Integer> fails) {
        return proxy(
                DiskFile.class,
                (_, method, arguments) -> {
                    if (method.getName().equals("read")
                            && fails.test(
                                    (Long) arguments[0], ((ByteBuffer) arguments[1]).remaining())) {
                        throw new IOException("Input/output error");
                    }
                    return method.invoke(file, arguments);
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
