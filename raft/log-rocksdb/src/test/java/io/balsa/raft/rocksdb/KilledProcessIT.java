package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/// Kills a process that writes to a log. All writes that it has reported must be there.
class KilledProcessIT {
    private static final int KILLS = 3;
    private static final int PAYLOAD_BYTES = 100_000;

    @TempDir private Path directory;

    @Test
    void losesNoWriteThatReturned() throws Exception {
        RocksLibrary.load();
        var random = new SplittableRandom(1);
        var written = 0L;
        for (var kill = 0; kill < KILLS; kill++) {
            written = writeUntilKilled(written + 1 + random.nextInt(60));
            try (var log = new RocksLogFiles(directory).open()) {
                var last = log.recovery().log().lastIndex();
                assertThat(last).isGreaterThanOrEqualTo(written);
                for (var index = 1L; index <= last; index++) {
                    assertThat(log.read(index, index, 0)).containsExactly(entry(index));
                }
                written = last;
            }
        }
    }

    /// Returns the last entry that was reported.
    private long writeUntilKilled(long entries) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-classpath",
                                System.getProperty("java.class.path"),
                                KilledProcessIT.class.getName(),
                                directory.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        var last = 0L;
        try (var lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                last = Math.max(last, Long.parseLong(line)); // The last line may be cut.
                if (last >= entries) {
                    process.toHandle().destroyForcibly(); // What it has printed can still be read.
                }
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(last).isGreaterThanOrEqualTo(entries);
        return last;
    }

    /// Appends entries forever, and prints the index of each when it is durable.
    static void main(String[] arguments) throws IOException {
        RocksLibrary.load();
        try (var log = new RocksLogFiles(Path.of(arguments[0])).open()) {
            for (var index = log.recovery().log().lastIndex() + 1; ; index++) {
                log.write(new LogWrite(null, index - 1, List.of(entry(index))));
                System.out.println(index);
            }
        }
    }

    private static Entry entry(long index) {
        var random = new SplittableRandom(index);
        var payload = new byte[random.nextInt(PAYLOAD_BYTES)];
        random.nextBytes(payload);
        return new Entry(new EntryId(1, index), Entry.Kind.COMMAND, ByteBuffer.wrap(payload));
    }
}
