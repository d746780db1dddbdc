package io.balsa.raft.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.log.segment.RandomLogHistory.State;
import io.balsa.raft.log.segment.RecordingDisk.Change;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// Stops a log after every single change to its disk, and checks what it restores.
class CrashPointsTest {
    private static final int SEGMENT_BYTES = 4096;

    @ParameterizedTest(name = "-Dsim.first={0}")
    @MethodSource("fewSeeds")
    void recoversBeforeOrAfterTheLastWriteFromEveryByteOfEveryWrite(long seed) throws IOException {
        var history = RandomLogHistory.withPurges(seed, SEGMENT_BYTES, 24);
        var random = new SplittableRandom(seed);
        replay(
                history,
                (disk, change, number) -> {
                    for (var bytes = 0; bytes < length(change); bytes++) {
                        crash(
                                disk,
                                change,
                                TornWrite.after(bytes),
                                history.allowed(number),
                                random);
                    }
                });
    }

    @ParameterizedTest(name = "-Dsim.first={0}")
    @MethodSource("manySeeds")
    void recoversBeforeOrAfterTheLastWriteWhateverSectorsArrived(long seed) throws IOException {
        var history = RandomLogHistory.withPurges(seed, SEGMENT_BYTES, 40);
        var random = new SplittableRandom(seed);
        replay(
                history,
                (disk, change, number) -> {
                    for (var i = 0; i < 8; i++) {
                        var tear = TornWrite.random(random, length(change));
                        crash(disk, change, tear, history.allowed(number), random);
                    }
                });
    }

    private static LongStream fewSeeds() {
        return seeds(1);
    }

    private static LongStream manySeeds() {
        return seeds(25);
    }

    private static LongStream seeds(long count) {
        var first = Long.getLong("sim.first", 1);
        return LongStream.range(first, first + Long.getLong("sim.seeds", count));
    }

    private interface CrashPoint {
        void at(RecordingDisk before, Change change, int number) throws IOException;
    }

    private static void replay(RandomLogHistory history, CrashPoint point) throws IOException {
        var disk = new RecordingDisk();
        var changes = history.disk().changes();
        for (var number = 0; number < changes.size(); number++) {
            point.at(disk, changes.get(number), number);
            disk.make(changes.get(number));
        }
        assertThat(recover(disk)).isEqualTo(history.state());
    }

    private static int length(Change change) {
        return change instanceof Change.Write(_, _, var bytes) ? bytes.length : 1;
    }

    private static void crash(
            RecordingDisk before,
            Change change,
            TornWrite tear,
            List<State> allowed,
            SplittableRandom random)
            throws IOException {
        var disk = before.copy();
        tear.apply(disk, change);
        var crashed = disk.copy();

        var state = recover(disk);
        assertThat(allowed).contains(state);
        if (random.nextInt(8) == 0) {
            crashDuringRecovery(crashed, disk.changes(), state, random);
            goOn(disk, state);
        }
    }

    /// A crash during the repair after an earlier crash must lead to the same state.
    private static void crashDuringRecovery(
            RecordingDisk disk, List<Change> changes, State state, SplittableRandom random)
            throws IOException {
        for (var change : changes) {
            for (var i = 0; i < 3; i++) {
                var torn = disk.copy();
                TornWrite.random(random, length(change)).apply(torn, change);
                assertThat(recover(torn)).isEqualTo(state);
            }
            disk.make(change);
        }
    }

    private static void goOn(RecordingDisk disk, State state) throws IOException {
        var index = state.lastEntry().index() + 1;
        var entry = Entry.blank(new EntryId(1_000, index));
        var write = new LogWrite(null, index - 1, List.of(entry));
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            assertThat(log.repairs()).isEmpty();
            log.write(write);
        }
        assertThat(recover(disk)).isEqualTo(state.after(write));
    }

    private static State recover(RecordingDisk disk) throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            return State.of(log);
        }
    }
}
