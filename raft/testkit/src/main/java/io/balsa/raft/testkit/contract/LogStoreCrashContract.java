package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.Disk;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.SplittableRandom;

/// The contract of a [LogStore] on a [Disk] under power failures at any point, a full or failing
/// disk, and corruption. To test yours, extend this class and implement how to open it on a disk.
///
/// Use small files of a few KiB. Otherwise the tests with a full disk prove nothing.
public abstract class LogStoreCrashContract {
    private static final int SEEDS = 12;
    private static final int CHANGES = 25;
    private static final long BITS_FLIPPED = 300;
    private static final int PAYLOAD_BYTES = 400;
    private static final int LARGE_PAYLOAD_BYTES = 3_000;

    /// Opens the store under test, or creates it on an empty disk.
    protected abstract LogStore open(Disk disk) throws IOException;

    /// The largest payload for which a write is atomic across a crash.
    protected int atomicBytes() {
        return 1024;
    }

    private LogStore checked(Disk disk) throws IOException {
        return new CheckedLogStore(open(disk));
    }

    private LogWorkload workload(long seed, int payloadBytes) {
        return new LogWorkload(
                new SplittableRandom(seed), new LogWorkload.Sizes(atomicBytes(), payloadBytes));
    }

    @Test
    void recoversAllWritesWhereverThePowerFails() throws IOException {
        for (var seed = 1; seed <= SEEDS; seed++) {
            var isDone = false;
            for (var operations = 0; !isDone; operations++) {
                var disk = new SimulatedDisk(new SplittableRandom(seed + 1_000L * operations));
                var workload = workload(seed, PAYLOAD_BYTES);
                disk.losePowerAfter(operations);
                isDone = runsToCompletion(workload, disk);
                disk.powerOn();
                recover(workload, disk);
            }
        }
    }

    private boolean runsToCompletion(LogWorkload workload, SimulatedDisk disk) throws IOException {
        try {
            run(workload, disk);
            disk.cancelPowerFailure();
            return true;
        } catch (PowerFailure expected) {
            return false;
        }
    }

    private void run(LogWorkload workload, Disk disk) throws IOException {
        try (var store = checked(disk)) {
            run(workload, store);
        }
    }

    private static void run(LogWorkload workload, LogStore store) throws IOException {
        for (var i = 0; i < CHANGES; i++) {
            workload.change(store);
        }
    }

    /// Checks the recovered content, continues with it, and checks again.
    private void recover(LogWorkload workload, Disk disk) throws IOException {
        try (var store = checked(disk)) {
            workload.resumeWith(store);
            workload.write(store, workload.afterwards());
        }
        try (var store = checked(disk)) {
            workload.resumeWith(store);
        }
    }

    @Test
    void losesNothingOnAFullDiskAndResumesWhenThereIsSpace() throws IOException {
        var rejections = 0;
        for (var seed = 1; seed <= SEEDS; seed++) {
            var disk = new SimulatedDisk(new SplittableRandom(seed));
            var workload = workload(seed, LARGE_PAYLOAD_BYTES);
            try (var store = checked(disk)) {
                for (var i = 0; i < CHANGES; i++) {
                    var write = workload.nextWrite();
                    disk.limitCapacity(disk.usedBytes());
                    if (isRejected(write, workload, store)) {
                        rejections++;
                        waitForSpace(write, workload, store, disk);
                    }
                }
            }
            disk.limitCapacity(Long.MAX_VALUE);
            recover(workload, disk);
        }
        assertDiskWasFull(rejections);
    }

    private static boolean isRejected(LogWrite write, LogWorkload workload, LogStore store)
            throws IOException {
        try {
            workload.write(store, write);
            return false;
        } catch (DiskFullException expected) {
            return true;
        }
    }

    private static void waitForSpace(
            LogWrite write, LogWorkload workload, LogStore store, SimulatedDisk disk)
            throws IOException {
        assertReadsWhatStays(write, workload, store);
        workload.purgeBefore(store, write);
        assertReadsWhatStays(write, workload, store);
        if (isRejected(write, workload, store)) {
            disk.limitCapacity(Long.MAX_VALUE);
            workload.write(store, write);
        }
    }

    private static void assertReadsWhatStays(LogWrite write, LogWorkload workload, LogStore store)
            throws IOException {
        var first = workload.expected().purged() + 1;
        var last = write.keepThrough();
        if (write.reset() == null && first <= last) {
            assertThat(store.read(first, last, Long.MAX_VALUE))
                    .isEqualTo(workload.expected().entriesUpTo(last));
        }
    }

    private static void assertDiskWasFull(int rejections) {
        assertThat(rejections)
                .as("writes rejected by a full disk: does the store preallocate large files?")
                .isPositive();
    }

    @Test
    void recoversFromAFullDiskWithAllThatWasWritten() throws IOException {
        var rejections = 0;
        for (var seed = 1; seed <= SEEDS; seed++) {
            var disk = new SimulatedDisk(new SplittableRandom(seed));
            var workload = workload(seed, LARGE_PAYLOAD_BYTES);
            for (var i = 0; i < CHANGES; i++) {
                disk.limitCapacity(Long.MAX_VALUE);
                recover(workload, disk);
                try (var store = checked(disk)) {
                    disk.limitCapacity(disk.usedBytes());
                    var write = workload.nextWrite();
                    if (isRejected(write, workload, store)) {
                        rejections++;
                        workload.purgeBefore(store, write);
                    }
                }
            }
        }
        assertDiskWasFull(rejections);
    }

    /// The disk fails once and works again. The store must not trust it any more.
    @Test
    void takesNoMoreWritesOnceTheDiskFailed() throws IOException {
        var rejections = 0;
        for (var seed = 1; seed <= SEEDS; seed++) {
            var hasFailed = true;
            for (var changes = 0; hasFailed; changes++) {
                var whole = new SimulatedDisk(new SplittableRandom(seed));
                var random = new SplittableRandom(seed + 1_000L * changes);
                var disk = new FailingDisk(whole, random, changes);
                var workload = workload(seed, PAYLOAD_BYTES);
                rejections += isRejectedAfterDiskFailure(workload, disk) ? 1 : 0;
                hasFailed = disk.hasFailed();
                recover(workload, whole);
            }
        }
        assertThat(rejections).isPositive();
    }

    private boolean isRejectedAfterDiskFailure(LogWorkload workload, FailingDisk disk)
            throws IOException {
        LogStore store;
        try {
            store = open(disk);
        } catch (IOException reported) {
            assertThat(disk.hasFailed()).isTrue();
            return false;
        }
        try (store) {
            if (runsToCompletion(workload, store)) {
                return false;
            }
            assertThat(disk.hasFailed()).isTrue();
            assertTakesNoMore(store, workload);
            return true;
        }
    }

    private static boolean runsToCompletion(LogWorkload workload, LogStore store) {
        try {
            run(workload, new CheckedLogStore(store));
            return true;
        } catch (IOException reported) {
            return false;
        }
    }

    private static void assertTakesNoMore(LogStore store, LogWorkload workload) {
        var write = workload.afterwards();
        assertThatThrownBy(() -> store.write(write)).isInstanceOf(IOException.class);
        var expected = workload.expected();
        if (expected.purged() < expected.lastIndex()) {
            var last = expected.idAt(expected.lastIndex());
            assertThatThrownBy(() -> store.purge(last)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void returnsNoWrongEntriesUnderReadFaults() throws IOException {
        var disk = new SimulatedDisk(new SplittableRandom(1));
        var workload = workload(1, PAYLOAD_BYTES);
        run(workload, disk);
        disk.setReadFaults(new ReadFaults(0.02, 0.02));
        var good = 0;
        for (var i = 0; i < 200; i++) {
            good += isUnchanged(workload, disk) ? 1 : 0;
        }
        assertThat(disk.faultyReads()).isPositive();
        assertThat(good).isPositive();
    }

    @Test
    void detectsEveryFlippedBitOrIsUnchanged() throws IOException {
        for (var flip = 0; flip < BITS_FLIPPED; flip++) {
            var disk = new SimulatedDisk(new SplittableRandom(flip));
            var workload = workload(3, PAYLOAD_BYTES);
            run(workload, disk);
            disk.flipAnyBit();
            isUnchanged(workload, disk);
        }
    }

    /// True if the content is unchanged, false if the corruption was reported.
    private boolean isUnchanged(LogWorkload workload, Disk disk) {
        try (var store = checked(disk)) {
            workload.expected().assertIsIn(store, workload.possible());
            return true;
        } catch (IOException reported) {
            assertThat(reported).isNotInstanceOf(PowerFailure.class);
            return false;
        }
    }
}
