package io.balsa.kv.store.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.Snapshots;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.SessionSerial;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Arbitrary bytes are either restored or rejected with an `IOException`: no other exception, no
/// infinite loop, and no allocation beyond the input's size.
///
/// `-Dmutations.seconds=3600` fuzzes for an hour.
class MutatedStateTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 2);
    private static final long[] EXTREMES = {0, 1, -1, Integer.MAX_VALUE, Long.MAX_VALUE};

    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));

    private final LoggedStore store = new LoggedStore(StoreOptions.DEFAULT);

    private byte[] snapshot() throws IOException {

        for (var i = 0; i < 50; i++) {
            store.put("key-" + i, "value");
        }
        store.apply(CommandFormat.encode(new GrantLease(7, 1_000)));
        for (var i = 0; i < 5; i++) {
            var put = new Put(Bytes.of("key-" + i), Bytes.of("new"), 7L, true);
            store.apply(put, new SessionSerial(Bytes.of("session"), i, true, 0));
        }
        store.apply(CommandFormat.encode(new Compact(store.store.revision() - 5)));
        var bytes = new ByteArrayOutputStream();
        try (var whole = store.store.view()) {
            whole.writeTo(bytes);
            whole.onStored();
        }
        store.put("key-1", "later");
        try (var delta = requireNonNull(store.store.delta())) {
            delta.writeTo(bytes);
        }
        return bytes.toByteArray();
    }

    private byte[] mutated(byte[] intact) {
        var bytes = intact.clone();
        for (var i = random.nextInt(1, 4); i > 0; i--) {
            var position = random.nextInt(bytes.length - Long.BYTES);
            switch (random.nextInt(4)) {
                case 0 -> bytes[position] = (byte) random.nextInt();
                case 1 -> {
                    var extreme = EXTREMES[random.nextInt(EXTREMES.length)];
                    var size = random.nextBoolean() ? Integer.BYTES : Long.BYTES;
                    for (var at = 0; at < size; at++) {
                        bytes[position + at] = (byte) (extreme >> (Byte.SIZE * (size - 1 - at)));
                    }
                }
                case 2 -> bytes = Arrays.copyOf(bytes, Math.max(position, 2 * Long.BYTES));
                default -> {
                    var from = random.nextInt(bytes.length);
                    var length = Math.min(random.nextInt(100), bytes.length - from);
                    System.arraycopy(
                            bytes, from, bytes, Math.min(position, bytes.length - length), length);
                }
            }
        }
        return bytes;
    }

    @Test
    void isRestoredOrRejected() throws IOException {
        var intact = snapshot();
        Snapshots.install(intact, store.store, new KvStore());
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        var rejected = 0;
        var read = 0;
        while (System.nanoTime() < end || rejected < 100) {
            var bytes = mutated(intact);
            try {
                Snapshots.install(bytes, store.store, new KvStore());
                new StateMerger()
                        .merge(() -> new ByteArrayInputStream(bytes), new ByteArrayOutputStream());
                read++;
            } catch (IOException expected) {
                rejected++;
            }
        }
        assertThat(read).isPositive();
    }
}
