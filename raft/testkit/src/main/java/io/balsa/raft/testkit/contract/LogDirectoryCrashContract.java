package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The contract of a [LogStore] that manages its own files instead of using a [Disk], under power
/// failures during a write and under corruption. To test yours, extend this class and implement how
/// to open it in a directory.
///
/// The files are compared before and after each write. A power failure may lose any part of what a
/// write has appended; everything before that was acknowledged. This does not cover files that the
/// store replaces or writes in the background, nor a missing fsync: only [LogStoreCrashContract]
/// detects those.
public abstract class LogDirectoryCrashContract {
    private static final int SEEDS = 3;
    private static final int CHANGES = 20;
    private static final int FAILURES = 4;
    private static final int BITS_FLIPPED = 150;
    private static final int PAYLOAD_BYTES = 3_000;
    private static final int SECTOR_BYTES = 512;

    @TempDir private Path directory;

    /// Opens the store under test, or creates it in a new directory. Each write must be atomic
    /// across a crash.
    protected abstract LogStore open(Path directory) throws IOException;

    private LogStore checked(Path place) throws IOException {
        return new CheckedLogStore(open(place));
    }

    private static LogWorkload workload(int seed) {
        var sizes = new LogWorkload.Sizes(Integer.MAX_VALUE, PAYLOAD_BYTES);
        return new LogWorkload(new SplittableRandom(seed), sizes);
    }

    @Test
    void recoversFromAPowerFailureDuringAnyWrite() throws IOException {
        var failures = 0;
        for (var seed = 1; seed <= SEEDS; seed++) {
            var place = directory.resolve("log-" + seed);
            var workload = workload(seed);
            for (var i = 0; i < CHANGES; i += CHANGES / 2) {
                try (var store = checked(place)) {
                    workload.resumeWith(store);
                    failures += runWithFailures(workload, store, place);
                }
            }
        }
        assertThat(failures).as("power failures during a write").isGreaterThan(SEEDS * CHANGES);
    }

    private int runWithFailures(LogWorkload workload, LogStore store, Path place)
            throws IOException {
        var random = new SplittableRandom(CHANGES);
        var failures = 0;
        var grownBefore = List.<String>of();
        for (var i = 0; i < CHANGES / 2; i++) {
            var files = read(place);
            var expected = workload.expected();
            workload.change(store);
            var possible = List.of(expected, workload.expected());
            var written = read(place);
            // If other files grow than in the write before, the store may work in the background,
            // and sync them in an order that is not known here.
            var grown =
                    written.keySet().stream()
                            .filter(name -> !Arrays.equals(written.get(name), files.get(name)))
                            .toList();
            var isPlain = grown.equals(grownBefore) && isAppendedOnly(files, written);
            for (var j = 0; j < FAILURES && isPlain; j++) {
                assertRecovers(interrupted(files, written, random), possible);
                failures++;
            }
            grownBefore = grown;
        }
        return failures;
    }

    private void assertRecovers(Map<String, byte[]> files, List<ExpectedLog> possible)
            throws IOException {
        var place = Files.createTempDirectory(directory, "failure");
        write(place, files);
        try (var store = checked(place)) {
            possible.getFirst().assertIsIn(store, possible);
        }
    }

    private static boolean isAppendedOnly(Map<String, byte[]> before, Map<String, byte[]> after) {
        return before.keySet().equals(after.keySet())
                && after.entrySet().stream()
                        .allMatch(file -> startsWith(file.getValue(), before.get(file.getKey())));
    }

    private static boolean startsWith(byte[] content, byte @Nullable [] start) {
        return start != null
                && content.length >= start.length
                && Arrays.equals(Arrays.copyOf(content, start.length), start);
    }

    /// The files as a power failure may leave them: the appended part is cut anywhere, or some of
    /// its sectors are zero, because the disk did not write them in order.
    private static Map<String, byte[]> interrupted(
            Map<String, byte[]> before, Map<String, byte[]> after, SplittableRandom random) {
        var files = new TreeMap<String, byte[]>();
        after.forEach((name, content) -> {
            var old = before.get(name);
            var acknowledged = old == null ? 0 : old.length;
            if (random.nextBoolean()) {
                var end = random.nextInt(acknowledged, content.length + 1);
                files.put(name, Arrays.copyOf(content, end));
            } else {
                var rest = content.clone();
                forgetSectors(rest, acknowledged, random);
                files.put(name, rest);
            }
        });
        return files;
    }

    private static void forgetSectors(byte[] bytes, int from, SplittableRandom random) {
        for (var start = from; start < bytes.length; ) {
            var end = Math.min(start - start % SECTOR_BYTES + SECTOR_BYTES, bytes.length);
            if (random.nextInt(3) == 0) {
                Arrays.fill(bytes, start, end, (byte) 0);
            }
            start = end;
        }
    }

    @Test
    @Tag("nightly")
    void detectsEveryFlippedBitOrIsUnchanged() throws IOException {
        var place = directory.resolve("log");
        var workload = workload(1);
        for (var i = 0; i < CHANGES; i += CHANGES / 2) {
            try (var store = checked(place)) {
                for (var j = 0; j < CHANGES / 2; j++) {
                    workload.change(store);
                }
            }
        }
        var files = read(place);
        var reported = 0;
        for (var flip = 0; flip < BITS_FLIPPED; flip++) {
            reported += isDetected(flipped(files, new SplittableRandom(flip)), workload) ? 1 : 0;
        }
        assertThat(reported).isPositive();
    }

    private static Map<String, byte[]> flipped(Map<String, byte[]> files, SplittableRandom random) {
        var corrupted = new TreeMap<>(files);
        var all = files.entrySet().stream().filter(file -> file.getValue().length > 0).toList();
        var file = all.get(random.nextInt(all.size()));
        var content = file.getValue().clone();
        content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        corrupted.put(file.getKey(), content);
        return corrupted;
    }

    private boolean isDetected(Map<String, byte[]> files, LogWorkload workload) throws IOException {
        var place = Files.createTempDirectory(directory, "flip");
        write(place, files);
        try (var store = checked(place)) {
            workload.expected().assertIsIn(store, workload.possible());
            return false;
        } catch (IOException expected) {
            return true;
        }
    }

    /// Starts over if the log deletes a file meanwhile: the files already read may still refer to
    /// it.
    private static Map<String, byte[]> read(Path place) throws IOException {
        while (true) {
            try {
                return readOnce(place);
            } catch (NoSuchFileException deleted) {
                if (!Files.exists(place)) {
                    throw deleted;
                }
            }
        }
    }

    private static Map<String, byte[]> readOnce(Path place) throws IOException {
        var contents = new TreeMap<String, byte[]>();
        try (var files = Files.walk(place)) {
            for (var file : files.filter(path -> !Files.isDirectory(path)).toList()) {
                contents.put(place.relativize(file).toString(), Files.readAllBytes(file));
            }
        } catch (UncheckedIOException failure) {
            throw requireNonNull(failure.getCause());
        }
        return contents;
    }

    private static void write(Path place, Map<String, byte[]> files) throws IOException {
        for (var file : files.entrySet()) {
            var path = place.resolve(file.getKey());
            Files.createDirectories(path.resolveSibling("."));
            Files.write(path, file.getValue());
        }
    }
}
