package io.balsa.raft.managed;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Which entries a salvage takes from damaged logs.
class SalvagedLogTest {
    private static final int SEGMENT_BYTES = 64 << 10;

    @TempDir private Path directory;

    @Test
    void takesTheEntriesOfADamagedTruncationFromAnotherLog() throws IOException {
        var own = log("1/1 1/2 1/3", "2/2! 2/3", "2/4");

        assertThat(salvage(own, log("1/1 2/2 2/3"))).isEqualTo("1/1 2/2 2/3 2/4");
        assertThat(salvage(own, log("1/1 2/2"))).isEqualTo("1/1 2/2 2/4");
    }

    @Test
    void takesNoReplacedEntriesFromAnotherCorruptLog() throws IOException {
        var own = log("1/1", "2/2! 2/3", "2/4");
        var other = log("1/1 1/2 1/3", "2/2! 2/3", "2/4");

        assertThat(salvage(own, other, log("1/1 2/2 2/3"))).isEqualTo("1/1 2/2 2/3 2/4");
    }

    @ParameterizedTest
    @CsvSource({"0000000001.log, 32768", "ballot, 0"})
    void anUnreadableSectorCostsOnlyWhatIsInIt(String name, long position) throws IOException {
        var disk = ((SegmentFiles) log("1/1 1/2", "1/3")).disk();
        var faulty =
                proxy(
                        Disk.class,
                        (_, method, arguments) -> {
                            var result = method.invoke(disk, arguments);
                            return result instanceof DiskFile file && file.name().equals(name)
                                    ? withBadSector(file, position)
                                    : result;
                        });

        assertThat(salvage(new SegmentFiles(faulty, SEGMENT_BYTES))).isEqualTo("1/1 1/2 1/3");
    }

    private static DiskFile withBadSector(DiskFile file, long bad) {
        return proxy(
                DiskFile.class,
                (_, method, arguments) -> {
                    if (method.getName().equals("read")
                            && arguments[0] instanceof Long start
                            && start <= bad
                            && bad
                                    < Math.min(
                                            file.size(),
                                            start + ((ByteBuffer) arguments[1]).remaining())) {
                        throw new IOException("Input/output error");
                    }
                    return method.invoke(file, arguments);
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void aLaterTruncationDoesNotHideTheGap() throws IOException {
        var own = log("1/1 1/2 1/3", "2/2! 2/3", "2/4", "3/3");

        assertThat(salvage(own, log("1/1 2/2"))).isEqualTo("1/1 3/3");
    }

    @Test
    void keepsTheEntriesBeforeAGapIfNoLogShowsALaterTerm() throws IOException {
        var own = log("1/1 1/2 1/3", "2/2! 2/3", "2/4");

        assertThat(salvage(own)).isEqualTo("1/1 1/2 1/3 2/4");
        assertThat(salvage(own, log("1/1"))).isEqualTo("1/1 1/2 1/3 2/4");
    }

    @Test
    void keepsEntriesThatNoGapSeparatesFromTheEnd() throws IOException {
        var own = log("1/1!", "1/2 1/3", "3/4");

        assertThat(salvage(own, log("1/1 2/2"))).isEqualTo("1/1 1/2 1/3 3/4");
    }

    @Test
    void fillsNoGapFromALogThatIsNotKnownToMatch() throws IOException {
        assertThat(salvage(log("1/1", "2/2!", "2/3"), log("1/1 1/2"))).isEqualTo("1/1 2/3");
    }

    @Test
    void readsQuarantinedSegments() throws IOException {
        var own = log("1/1", "1/2!", "1/3", "1/4");
        own.replace();

        assertThat(salvage(own)).isEqualTo("1/1 1/3 1/4");

        try (var log = own.open()) {
            log.write(new LogWrite(null, 0, List.of(entry("1/1"), entry("1/2"))));
        }
        assertThat(salvage(own)).isEqualTo("1/1 1/2 1/3 1/4");

        try (var log = own.open()) {
            log.write(new LogWrite(null, 2, List.of(entry("2/3"))));
        }
        assertThat(salvage(own)).isEqualTo("1/1 1/2 2/3");
    }

    /// A log with these frames of `term/index`. A frame with a `!` is damaged.
    private LogFiles log(String... frames) throws IOException {
        var member = Files.createTempDirectory(directory, "log");
        var files = new SegmentFiles(FileDisk.open(member), SEGMENT_BYTES);
        try (var log = files.open()) {
            for (var frame : frames) {
                var entries = Arrays.stream(frame.split(" ")).map(SalvagedLogTest::entry).toList();
                log.write(new LogWrite(null, entries.getFirst().id().index() - 1, entries));
            }
        }
        var segment = member.resolve("0000000001.log");
        var content = Files.readString(segment, ISO_8859_1);
        Files.writeString(segment, content.replace("!payload", "?payload"), ISO_8859_1);
        return files;
    }

    private static Entry entry(String text) {
        var numbers = text.split("[/!]", -1);
        return new Entry(
                new EntryId(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])),
                Entry.Kind.COMMAND,
                ByteBuffer.wrap((text + "payload").getBytes(ISO_8859_1)));
    }

    private static String salvage(LogFiles... members) throws IOException {
        var ids = new ArrayList<String>();
        try (var log = new SalvagedLog(List.of(members))) {
            for (var entries = log.after(0);
                    !entries.isEmpty();
                    entries = log.after(entries.getLast().id().index())) {
                entries.forEach(entry -> ids.add(entry.id().toString()));
            }
        }
        return String.join(" ", ids);
    }
}
