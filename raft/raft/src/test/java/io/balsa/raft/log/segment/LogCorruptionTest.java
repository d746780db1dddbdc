package io.balsa.raft.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.segment.RandomLogHistory.State;
import io.balsa.raft.log.segment.RecordingDisk.Change;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// Checks that corruption of durable data is detected, and that the log does not make it worse.
class LogCorruptionTest {
    private static final int SEGMENT_BYTES = 4096;

    private RecordingDisk disk;
    private State state;

    @BeforeEach
    void write() throws IOException {
        var history = new RandomLogHistory(7, SEGMENT_BYTES, 12);
        disk = history.disk().copy();
        state = history.state();
        assertThat(segments()).hasSizeGreaterThan(2);
        assertThat(state.ballot()).isNotEqualTo(Ballot.NONE);
    }

    @Test
    @Tag("nightly")
    void findsEveryFlippedBitThatMatters() {
        assertThat(bitsFound(disk.list())).isGreaterThan(8 * 3 * SEGMENT_BYTES / 2);
    }

    /// Zeros in a payload must not be taken for sectors that were never written.
    @Test
    void findsEveryFlippedBitNextToPayloadsOfZeros() throws IOException {
        disk = new RecordingDisk();
        var ballot = new Ballot(1, null);
        var payload = ByteBuffer.allocate(1800).put(700, (byte) 1);
        var entry = new Entry(new EntryId(1, 1), Entry.Kind.COMMAND, payload);
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            log.write(new LogWrite(ballot, 0, List.of(entry)));
        }
        disk = disk.copy();
        state = new State(ballot, EntryId.NONE, List.of(entry));
        assertThat(bitsFound(segments())).isGreaterThan(8 * (512 + 1800));
    }

    @Test
    void reportsEveryCorruptFrameOfAFileWithTheEntriesAroundIt() throws IOException {
        disk = new RecordingDisk();
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            for (var index = 1; index <= 6; index++) {
                var payload = ByteBuffer.wrap("x".repeat(32).getBytes(UTF_8));
                var entry = new Entry(new EntryId(1, index), Entry.Kind.COMMAND, payload);
                log.write(new LogWrite(new Ballot(1, null), index - 1, List.of(entry)));
            }
        }
        disk = disk.copy();
        // Each frame has 128 bytes. One loses a bit of its payload, and one of its opening marker.
        disk.bytes(Segment.name(1))[512 + 128 + 70] ^= 1;
        disk.bytes(Segment.name(1))[512 + 3 * 128 + 9] ^= 1;

        var report = SegmentCheck.of(disk, Segment.name(1));

        assertThat(report.entries()).isEqualTo(4);
        assertThat(report.lastIndex()).isEqualTo(6);
        assertThat(report.corruption()).hasSize(2);
        assertThat(report.corruption().getFirst())
                .contains("offset 640: ", "follows entry 1, and the file continues with entry 3");
        assertThat(report.corruption().getLast())
                .contains("offset 896: ", "follows entry 3, and the file continues with entry 5");
    }

    private int bitsFound(List<String> names) {
        return FlippedBits.found(disk, state, SEGMENT_BYTES, names);
    }

    @Test
    void findsEverySectorThatIsGoneFromTheMiddle() throws IOException {
        for (var name : segments().subList(0, segments().size() - 1)) {
            for (var sector = 0; sector < disk.bytes(name).length; sector += 512) {
                var corrupted = disk.copy();
                var bytes = corrupted.bytes(name);
                var isUsed = !isZero(Arrays.copyOfRange(bytes, sector, sector + 512));
                Arrays.fill(bytes, sector, sector + 512, (byte) 0);
                if (isUsed) {
                    assertIsCorruption(corrupted, name);
                } else {
                    assertThat(recover(corrupted)).isEqualTo(state);
                }
            }
        }
    }

    /// An unfinished write can only be at the end of the last segment.
    @Test
    void findsEverySectorThatIsGoneFromBeforeTheLastWrite() throws IOException {
        var history = new RandomLogHistory(3, 1 << 16, 40);
        var name = Segment.name(1);
        var last = (Change.Write) history.disk().changes().getLast();
        assertThat(last.name()).isEqualTo(name);
        for (var sector = 0; sector < last.position(); sector += 512) {
            var corrupted = history.disk().copy();
            Arrays.fill(corrupted.bytes(name), sector, sector + 512, (byte) 0);
            assertIsCorruption(corrupted, name);
        }
    }

    /// A new segment is only created when the previous one is completely durable.
    @Test
    void findsAHoleInTheLastFrameOnceTheNextSegmentIsBegun() throws IOException {
        var changes = new RandomLogHistory(7, SEGMENT_BYTES, 12).disk().changes();
        var begun = changes.indexOf(new Change.Create(Segment.name(2), SEGMENT_BYTES));
        var corrupted = new RecordingDisk();
        changes.subList(0, begun + 1).forEach(corrupted::make);
        corrupted = corrupted.copy();
        var bytes = corrupted.bytes(Segment.name(1));
        var end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        Arrays.fill(bytes, end - LogFormat.SLOT_BYTES, end, (byte) 0);
        assertIsCorruption(corrupted, Segment.name(1));
    }

    @Test
    void findsAMissingMarkerInAWrittenSector() throws IOException {
        var history = new RandomLogHistory(3, 1 << 16, 40);
        var last = (Change.Write) history.disk().changes().getLast();
        var corrupted = history.disk().copy();
        var mark = last.position();
        Arrays.fill(corrupted.bytes(last.name()), mark, mark + LogFormat.SLOT_BYTES, (byte) 0);
        assertIsCorruption(corrupted, last.name());
    }

    private static boolean isZero(byte[] bytes) {
        return Arrays.equals(bytes, new byte[bytes.length]);
    }

    @Test
    void findsFilesThatAreTruncated() {
        for (var name : segments()) {
            for (var length = 0; length < disk.bytes(name).length; length += 37) {
                var corrupted = disk.copy();
                corrupted.replace(name, Arrays.copyOf(disk.bytes(name), length));
                assertIsCorruption(corrupted, name);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 31, 32, 4095, 4096, 4100, 4128, 8191})
    void losesNoBallotToAFileThatIsTruncated(int length) throws IOException {
        var corrupted = disk.copy();
        corrupted.replace("ballot", Arrays.copyOf(disk.bytes("ballot"), length));
        if (length >= 4128) {
            assertThat(recover(corrupted)).isEqualTo(state);
        } else {
            assertIsCorruption(corrupted, "ballot");
        }
    }

    @Test
    void findsFilesThatAreMissing() {
        for (var name : disk.list()) {
            if (!name.equals("base")) {
                assertIsCorruption(without(name), "");
            }
        }
    }

    /// The file would only say which entries were purged, and no segment is missing.
    @Test
    void recreatesTheBaseOfALogThatWasNeverPurged() throws IOException {
        var corrupted = without("base");
        assertThat(recover(corrupted)).isEqualTo(state);
        assertThat(corrupted.bytes("base")).isEqualTo(disk.bytes("base"));
    }

    private RecordingDisk without(String name) {
        var corrupted = disk.copy();
        corrupted.delete(name);
        corrupted.changes().clear();
        return corrupted;
    }

    @Test
    void findsSegmentsThatChangedPlaces() {
        var corrupted = disk.copy();
        corrupted.replace(segments().get(0), disk.bytes(segments().get(1)));
        corrupted.replace(segments().get(1), disk.bytes(segments().get(0)));
        assertIsCorruption(corrupted, segments().getFirst());
    }

    @Test
    void findsASegmentOfAnotherLog() throws IOException {
        var other = new RandomLogHistory(8, SEGMENT_BYTES, 16).disk();
        for (var name : segments()) {
            var corrupted = disk.copy();
            corrupted.replace(name, other.bytes(name).clone());
            assertIsCorruption(corrupted, "");
        }
    }

    /// The frame is valid and in the right place, but it comes from another log.
    @Test
    void findsAFrameOfAnotherLog() throws IOException {
        disk = logOfTwoWrites((byte) 1);
        var last = (Change.Write) logOfTwoWrites((byte) 2).changes().getLast();
        var corrupted = disk.copy();
        corrupted.make(last);
        corrupted.changes().clear();
        assertIsCorruption(corrupted, last.name());
    }

    private static RecordingDisk logOfTwoWrites(byte content) throws IOException {
        var disk = new RecordingDisk();
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            for (var index = 1; index <= 2; index++) {
                var payload = ByteBuffer.wrap(new byte[] {content});
                var entry = new Entry(new EntryId(1, index), Entry.Kind.COMMAND, payload);
                log.write(new LogWrite(null, index - 1, List.of(entry)));
            }
        }
        return disk;
    }

    @Test
    void findsAFileThatIsNoSegment() {
        var corrupted = disk.copy();
        corrupted.replace(segments().getFirst(), "no log at all\n".repeat(600).getBytes(UTF_8));
        assertIsCorruption(corrupted, segments().getFirst());
    }

    @Test
    void rejectsASegmentOfAnotherVersion() {
        var name = segments().getFirst();
        var bytes = disk.bytes(name);
        bytes[11] = 2;
        var sum = new CRC32C();
        Arrays.fill(bytes, 12, 16, (byte) 0);
        sum.update(bytes, 0, 512);
        for (var i = 0; i < 4; i++) {
            bytes[12 + i] = (byte) (sum.getValue() >> (24 - 8 * i));
        }
        assertThatThrownBy(() -> recover(disk))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("version 2")
                .hasMessageContaining("reads version 1");
    }

    @Test
    void servesNoEntryThatChangedWhileTheLogWasOpen() throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            var bytes = disk.bytes(segments().getFirst());
            bytes[SegmentHeader.BYTES + 2 * LogFormat.SLOT_BYTES + 3] ^= 4;
            assertThatThrownBy(() -> log.read(1, 1, 1))
                    .isInstanceOf(CorruptLogException.class)
                    .hasMessageContaining("entry 1 ");
        }
    }

    private List<String> segments() {
        return disk.list().stream().filter(Segment::isName).toList();
    }

    private static void assertIsCorruption(RecordingDisk corrupted, String name) {
        assertThatThrownBy(() -> recover(corrupted))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(name)
                .hasMessageContaining("offset")
                .hasMessageContaining("Keep a copy");
        assertThat(corrupted.changes()).isEmpty();
    }

    private static State recover(RecordingDisk disk) throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            return State.of(log);
        }
    }
}
