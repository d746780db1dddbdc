package io.balsa.raft.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.log.segment.RandomLogHistory.State;
import io.balsa.raft.log.segment.RecordingDisk.Change;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Checks that corruption is also detected in a log that was purged and reset.
class PurgedLogCorruptionTest {
    private static final int SEGMENT_BYTES = 4096;

    private RandomLogHistory history;
    private RecordingDisk disk;
    private State state;

    @BeforeEach
    void write() throws IOException {
        var seed = 0L;
        do {
            history = RandomLogHistory.withPurges(++seed, SEGMENT_BYTES, 40);
            disk = history.disk().copy();
            state = history.state();
        } while (segments().size() < 3 || state.base().equals(EntryId.NONE));
        assertThat(segments()).doesNotContain(Segment.name(1));
    }

    @Test
    @Tag("nightly")
    void findsEveryFlippedBitThatMatters() {
        var found = FlippedBits.found(disk, state, SEGMENT_BYTES, disk.list());
        assertThat(found).isGreaterThan(8 * SEGMENT_BYTES);
    }

    @Test
    void findsFilesThatAreMissing() {
        for (var name : disk.list()) {
            var corrupted = disk.copy();
            corrupted.delete(name);
            assertIsCorruption(corrupted);
        }
    }

    @Test
    void findsABaseThatIsTruncated() {
        for (var length = 0; length < 4096 + 48; length += 16) {
            var corrupted = disk.copy();
            corrupted.replace("base", Arrays.copyOf(disk.bytes("base"), length));
            assertIsCorruption(corrupted);
        }
    }

    /// An older base refers to segments that no longer exist.
    @Test
    void findsABaseThatWentBack() {
        var earlier = new RecordingDisk();
        for (var change : history.disk().changes()) {
            earlier.make(change);
            var isOlder = !Arrays.equals(baseOf(earlier), baseOf(disk));
            if (change instanceof Change.Delete && isOlder) {
                var corrupted = disk.copy();
                corrupted.replace("base", earlier.bytes("base").clone());
                assertIsCorruption(corrupted);
            }
        }
    }

    private static byte[] baseOf(RecordingDisk disk) {
        return disk.exists("base") ? disk.bytes("base") : new byte[0];
    }

    @Test
    void leavesSegmentsAloneWhoseNamesItDoesNotKnow() throws IOException {
        disk.replace("00000.log", new byte[100]);
        assertThatThrownBy(() -> SegmentedLog.open(disk, SEGMENT_BYTES))
                .isInstanceOf(CorruptLogException.class);
        assertThat(disk.bytes("00000.log")).hasSize(100);
    }

    private List<String> segments() {
        return disk.list().stream().filter(Segment::isName).toList();
    }

    private static void assertIsCorruption(RecordingDisk corrupted) {
        corrupted.changes().clear();
        assertThatThrownBy(() -> SegmentedLog.open(corrupted, SEGMENT_BYTES).close())
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("offset")
                .hasMessageContaining("Keep a copy");
        assertThat(corrupted.changes()).isEmpty();
    }
}
