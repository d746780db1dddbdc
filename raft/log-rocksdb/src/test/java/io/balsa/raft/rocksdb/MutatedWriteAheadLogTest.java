package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// Corruption before the last write is never mistaken for a torn write, and nothing but the last
/// write is ever truncated. `-Dmutations.seconds=3600` runs for an hour.
class MutatedWriteAheadLogTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 0);
    private static final int ROUNDS = 500;

    /// The large one lies in two blocks.
    private static final List<Integer> ENTRY_BYTES = List.of(10, 700, 33_000, 0, 50, 1_500);

    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));

    /// Where each write begins.
    private final List<Integer> starts = new ArrayList<>();

    @TempDir private Path directory;

    private byte[] written() throws IOException {
        RocksLibrary.load();
        try (var log = new RocksLogFiles(directory.resolve("log")).open();
                var files = Files.list(directory.resolve("log/database"))) {
            var file =
                    files.filter(path -> path.toString().endsWith(".log"))
                            .sorted()
                            .toList()
                            .getLast();
            var last = 0L;
            for (var bytes : ENTRY_BYTES) {
                starts.add((int) Files.size(file));
                var payload = new byte[bytes];
                random.nextBytes(payload);
                var entry =
                        new Entry(
                                new EntryId(1, last + 1),
                                Entry.Kind.COMMAND,
                                ByteBuffer.wrap(payload));
                log.write(new LogWrite(new Ballot(1, null), last, List.of(entry)));
                last++;
            }
            return Files.readAllBytes(file);
        }
    }

    /// Overwrites bytes either of the last write or before it; often those of a header.
    private byte[] mutated(byte[] intact) {
        var bytes = intact.clone();
        var place =
                random.nextBoolean()
                        ? starts.get(random.nextInt(starts.size())) + random.nextInt(7)
                        : random.nextInt(bytes.length);
        var end = place < starts.getLast() ? starts.getLast() : bytes.length;
        var length = Math.min(end - place, random.nextInt(1, random.nextBoolean() ? 4 : 1_200));
        var others = new byte[length];
        if (random.nextBoolean()) {
            random.nextBytes(others);
        }
        System.arraycopy(others, 0, bytes, place, length);
        return bytes;
    }

    @Test
    void isRejectedOrLosesOnlyItsLastWrite() throws IOException {
        var intact = written();
        var withoutLast = Arrays.copyOf(intact, starts.getLast());
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        var rejected = 0;
        for (var round = 0L; round < ROUNDS || System.nanoTime() < end; round++) {
            var bytes = mutated(intact);
            var file = Files.write(directory.resolve("000001.log"), bytes);
            byte[] expected;
            try {
                UnfinishedWrite.remove(directory);
                expected = Arrays.equals(bytes, intact) ? intact : withoutLast;
            } catch (CorruptLogException _) {
                expected = bytes;
                rejected++;
            }
            assertThat(Files.readAllBytes(file)).as("round %d", round).isEqualTo(expected);
            Files.delete(file);
        }
        assertThat(rejected).isPositive();
    }
}
