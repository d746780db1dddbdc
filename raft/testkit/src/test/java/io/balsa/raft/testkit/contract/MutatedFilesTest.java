package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.commandsOfSize;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// Whatever happens to a member's files, they are either rejected as corrupt or hold what was
/// written. `-Dmutations.seconds=3600` runs for an hour.
class MutatedFilesTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 2);
    private static final int SEGMENT_BYTES = 4096;
    private static final int ENTRY_BYTES = 300;
    private static final long SNAPSHOT = 5;
    private static final List<Entry> ENTRIES = commandsOfSize(ENTRY_BYTES, 1, 20);

    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));

    private static SimulatedDisk written() throws IOException {
        var disk = new SimulatedDisk(new SplittableRandom(1));
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES);
                var snapshots = DiskSnapshots.open(disk)) {
            for (var entry : ENTRIES) {
                var ballot = new Ballot(entry.id().term(), MemberId.of(2));
                log.write(new LogWrite(ballot, entry.id().index() - 1, List.of(entry)));
            }
            new SnapshotWorkload().write(snapshots, SNAPSHOT);
        }
        return disk;
    }

    /// Overwrites some bytes of a file: with others, with zeros, or with a part of any file.
    /// Returns how many.
    private int mutate(SimulatedDisk disk) throws IOException {
        var names = disk.list();
        try (var target = disk.open(names.get(random.nextInt(names.size())));
                var source = disk.open(names.get(random.nextInt(names.size())))) {
            var length = random.nextInt(1, random.nextBoolean() ? 9 : 1_000);
            var bytes = new byte[length];
            switch (random.nextInt(3)) {
                case 0 -> random.nextBytes(bytes);
                case 1 -> source.read(random.nextLong(source.size()), ByteBuffer.wrap(bytes));
                default -> {} // zeros
            }
            var place = random.nextLong(Math.max(1, target.size() - length));
            target.write(place, ByteBuffer.wrap(bytes));
            return length;
        }
    }

    @Test
    void areRejectedOrHoldWhatWasWritten() throws IOException {
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        var rejected = 0;
        var read = 0;
        while (System.nanoTime() < end || rejected < 100) {
            var disk = written();
            var mutated = mutate(disk);
            try (var stores =
                    MemberStores.open(new SegmentFiles(disk, SEGMENT_BYTES), disk, false)) {
                stores.verify();
                var last = stores.log().recovery().log().lastIndex();
                assertThat(last).isGreaterThanOrEqualTo(ENTRIES.size() - 1 - mutated / ENTRY_BYTES);
                assertThat(stores.log().read(1, last, Integer.MAX_VALUE))
                        .isEqualTo(ENTRIES.subList(0, (int) last));
                assertThat(SnapshotWorkload.latest(stores.snapshots())).isEqualTo(SNAPSHOT);
                read++;
            } catch (CorruptLogException | CorruptSnapshotException reported) {
                rejected++;
            }
        }
        assertThat(read).isPositive();
    }
}
