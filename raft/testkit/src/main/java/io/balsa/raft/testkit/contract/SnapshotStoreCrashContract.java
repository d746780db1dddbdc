package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.SnapshotWorkload.CONTENT_BYTES;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.latest;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.testkit.checker.CheckedSnapshotStore;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashSet;
import java.util.SplittableRandom;

/// The contract of a [SnapshotStore] on a [Disk] under power failures at any point, a full or
/// failing disk, and corruption. To test yours, extend this class and implement how to open it on a
/// disk.
public abstract class SnapshotStoreCrashContract {
    private static final int SEEDS = 30;
    private static final int FAILING_SEEDS = 10;
    private static final int BITS_FLIPPED = 200;
    private static final int CAPACITY_STEP_BYTES = 700;

    /// Opens the store under test, or creates it on an empty disk.
    protected abstract SnapshotStore open(Disk disk) throws IOException;

    private SnapshotStore checked(Disk disk) throws IOException {
        return new CheckedSnapshotStore(open(disk));
    }

    private static SimulatedDisk disk(long seed) {
        return new SimulatedDisk(new SplittableRandom(seed));
    }

    @Test
    void recoversTheOldOrTheNewSnapshotWhereverThePowerFails() throws IOException {
        var found = new HashSet<Long>();
        for (var seed = 1L; seed <= SEEDS; seed++) {
            var isDone = false;
            for (var operations = 0; !isDone; operations++) {
                var disk = disk(seed);
                var workload = new SnapshotWorkload();
                disk.losePowerAfter(operations);
                isDone = runsToCompletion(workload, disk);
                disk.powerOn();
                found.add(recover(workload, disk));
            }
        }
        assertThat(found).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
    }

    /// The next process finds data that the killed one has not synced.
    @Test
    void keepsASnapshotThatItFinishesAfterAKillWhenThePowerFails() throws IOException {
        for (var seed = 1L; seed <= FAILING_SEEDS; seed++) {
            var isDone = false;
            for (var operations = 0; !isDone; operations++) {
                var disk = disk(seed);
                var workload = new SnapshotWorkload();
                disk.losePowerAfter(operations);
                isDone = runsToCompletion(workload, disk);
                disk.keepPageCache(true);
                disk.powerOn();
                recover(workload, disk);

                disk.powerOn();

                try (var store = checked(disk)) {
                    assertThat(latest(store)).isEqualTo(3);
                }
            }
        }
    }

    private boolean runsToCompletion(SnapshotWorkload workload, Disk disk) throws IOException {
        try (var store = checked(disk)) {
            workload.run(store);
            return true;
        } catch (PowerFailure expected) {
            return false;
        }
    }

    /// Checks that the recovered snapshot is a possible one, returns its index, and continues.
    private long recover(SnapshotWorkload workload, Disk disk) throws IOException {
        try (var store = checked(disk)) {
            var found = workload.assertIsPossible(store);
            workload.receive(store, 3, CONTENT_BYTES);
            assertThat(latest(store)).isEqualTo(3);
            return found;
        }
    }

    private interface Writing {
        void run() throws IOException;
    }

    private static boolean isRejected(Writing writing) throws IOException {
        try {
            writing.run();
            return false;
        } catch (DiskFullException expected) {
            return true;
        }
    }

    @Test
    void leavesNothingOfADraftThatFillsTheDisk() throws IOException {
        var disk = disk(1);
        var workload = new SnapshotWorkload();
        try (var store = checked(disk)) {
            workload.write(store, 1);
            var used = disk.usedBytes();
            var capacity = 0;
            disk.limitCapacity(used);
            while (isRejected(() -> workload.write(store, 2))) {
                assertThat(disk.usedBytes()).isLessThanOrEqualTo(used);
                assertThat(latest(store)).isEqualTo(1);
                capacity += CAPACITY_STEP_BYTES;
                disk.limitCapacity(used + capacity);
            }
            assertThat(capacity).as("the disk space that a snapshot needs").isPositive();
            assertThat(latest(store)).isEqualTo(2);
        }
    }

    @Test
    void receivesOnceThereIsSpaceOnAFullDisk() throws IOException {
        var disk = disk(1);
        var workload = new SnapshotWorkload();
        try (var store = checked(disk)) {
            workload.write(store, 1);
            var used = disk.usedBytes();
            var capacity = 0;
            disk.limitCapacity(used);
            while (isRejected(() -> workload.receive(store, 2, CONTENT_BYTES))) {
                assertThat(latest(store)).isEqualTo(1);
                capacity += CAPACITY_STEP_BYTES;
                disk.limitCapacity(used + capacity);
            }
            assertThat(capacity).as("the disk space that a snapshot needs").isPositive();
            assertThat(latest(store)).isEqualTo(2);
        }
    }

    @Test
    void losesNothingElseWhenTheDiskFails() throws IOException {
        for (var seed = 1L; seed <= FAILING_SEEDS; seed++) {
            var hasFailed = true;
            for (var changes = 0; hasFailed; changes++) {
                var whole = disk(seed);
                var random = new SplittableRandom(seed + 1_000L * changes);
                var disk = new FailingDisk(whole, random, changes);
                var workload = new SnapshotWorkload();
                try (var store = checked(disk)) {
                    runDespiteFailures(workload, store);
                } catch (IOException reported) {
                    assertThat(disk.hasFailed()).isTrue(); // It failed while opening or closing.
                }
                hasFailed = disk.hasFailed();
                recover(workload, whole);
            }
        }
    }

    private static void runDespiteFailures(SnapshotWorkload workload, SnapshotStore store)
            throws IOException {
        try {
            workload.run(store);
        } catch (IOException reported) {
            workload.assertIsPossible(store);
            workload.run(store);
        }
        assertThat(latest(store)).isEqualTo(3);
    }

    @Test
    void returnsNoWrongBytesUnderReadFaults() throws IOException {
        var disk = disk(1);
        try (var store = checked(disk)) {
            new SnapshotWorkload().write(store, 1);
        }
        disk.setReadFaults(new ReadFaults(0.05, 0.05));
        var good = 0;
        for (var i = 0; i < 300; i++) {
            try (var store = checked(disk)) {
                assertThat(latest(store)).isEqualTo(1);
                good++;
            } catch (IOException reported) {
                assertThat(reported).isNotInstanceOf(PowerFailure.class);
            }
        }
        assertThat(good).isBetween(20, 280);
        assertThat(disk.faultyReads()).isGreaterThan(20);
    }

    @Test
    void detectsEveryFlippedBitOrIsUnchanged() throws IOException {
        var corrupted = 0;
        for (var flip = 0; flip < BITS_FLIPPED; flip++) {
            var disk = disk(flip);
            try (var store = checked(disk)) {
                new SnapshotWorkload().writeWithDelta(store);
            }
            disk.flipAnyBit();
            try (var store = checked(disk)) {
                assertThat(latest(store)).isEqualTo(2);
            } catch (CorruptSnapshotException expected) {
                corrupted++;
            }
        }
        assertThat(corrupted).isPositive();
    }

    @Test
    void receivesAgainWhatWasCorruptedMeanwhile() throws IOException {
        for (var flip = 0; flip < BITS_FLIPPED; flip++) {
            var disk = disk(flip);
            var workload = new SnapshotWorkload();
            try (var store = checked(disk)) {
                workload.receive(store, 3, CONTENT_BYTES - 1);
            }
            disk.flipAnyBit();
            try (var store = checked(disk)) {
                workload.receive(store, 3, CONTENT_BYTES);
                assertThat(latest(store)).isEqualTo(3);
            }
        }
    }
}
