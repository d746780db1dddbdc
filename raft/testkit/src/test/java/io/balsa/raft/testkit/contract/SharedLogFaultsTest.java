package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// Several groups write in common batches, purge and are deleted, while the power fails and the
/// disk fills up. At the end, a bit flips. `-Dsim.seeds=10000` runs more seeds.
class SharedLogFaultsTest {
    private static final int SEGMENT_BYTES = 8_192;

    static LongStream seeds() {
        var first = Long.getLong("sim.first", 1);
        return LongStream.range(first, first + Long.getLong("sim.seeds", 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsEveryAcknowledgedWriteOrRecordsItsLoss(long seed) throws IOException {
        var run = new Run(new SplittableRandom(seed));
        for (var life = 0; life < 8; life++) {
            run.untilThePowerFails();
        }
        assertThat(run.disk.list()).as("cleaning has run").doesNotContain("0000000001.log");
        run.withAFlippedBit();
    }

    private static final class Run {
        private final SplittableRandom random;
        private final SimulatedDisk disk;
        private final List<Group> groups = new ArrayList<>();

        Run(SplittableRandom random) {
            this.random = random;
            disk = new SimulatedDisk(random.split());
            for (var id = 1; id <= 6; id++) {
                groups.add(new Group(id, random.split()));
            }
        }

        void untilThePowerFails() throws IOException {
            disk.limitCapacity(Long.MAX_VALUE);
            var shared = SharedLog.openIntact(disk, SEGMENT_BYTES);
            for (var group : groups) {
                group.recover(shared);
            }
            disk.losePowerAfter(50 + random.nextInt(200));
            while (shared.failure() == null) {
                if (random.nextInt(15) == 0) {
                    disk.limitCapacity(random.nextBoolean() ? disk.usedBytes() : Long.MAX_VALUE);
                }
                for (var group : groups) {
                    if (random.nextInt(group.id * group.id) == 0) {
                        group.change(shared);
                    }
                }
                shared.flush();
            }
            assertThat(shared.failure()).isInstanceOf(PowerFailure.class);
            disk.powerOn();
        }

        void withAFlippedBit() throws IOException {
            disk.limitCapacity(Long.MAX_VALUE);
            try (var shared = SharedLog.openIntact(disk, SEGMENT_BYTES)) {
                for (var group : groups) {
                    group.recover(shared);
                }
            }
            disk.flipAnyBit();
            try (var shared = SharedLog.open(disk, SEGMENT_BYTES, CommitRecord.inMemory())) {
                var isReplaced = disk.list().stream().anyMatch(name -> name.endsWith(".damaged"));
                for (var group : groups) {
                    if (isReplaced) {
                        group.assertKnowsOfAnyLoss(shared);
                    } else {
                        group.recover(shared);
                    }
                }
            }
        }
    }

    private static final class Group {
        private static final LogWorkload.Sizes SIZES = new LogWorkload.Sizes(2_000, 1_500);

        private final int id;
        private final SplittableRandom random;
        private LogWorkload workload;
        private @Nullable LogStore store;
        private @Nullable LogWrite rejected;
        private boolean mayBeDeleted;

        Group(int id, SplittableRandom random) {
            this.id = id;
            this.random = random;
            workload = new LogWorkload(random, SIZES);
        }

        void recover(SharedLog shared) throws IOException {
            if (mayBeDeleted && !shared.groups().contains((long) id)) {
                workload = new LogWorkload(random, SIZES);
            }
            mayBeDeleted = false;
            rejected = null;
            store = new CheckedLogStore(shared.open(id));
            workload.resumeWith(store);
        }

        void change(SharedLog shared) throws IOException {
            var open = store;
            if (open == null) {
                recover(shared);
            } else if (rejected != null) {
                var write = rejected;
                workload.purgeBefore(open, write);
                submit(open, write);
            } else if (random.nextInt(40) == 0) {
                open.close();
                store = null;
                mayBeDeleted = true;
                shared.delete(id, failure -> assertDeletedUnless(failure, shared));
            } else if (random.nextInt(4) == 0) {
                workload.purgeAny(open);
            } else {
                submit(open, workload.nextWrite());
            }
        }

        private void assertDeletedUnless(@Nullable IOException failure, SharedLog shared) {
            if (failure == null) {
                assertThat(shared.groups()).doesNotContain((long) id);
                workload = new LogWorkload(random, SIZES);
                mayBeDeleted = false;
            }
        }

        private void submit(LogStore open, LogWrite write) {
            workload.submit(
                    open,
                    write,
                    failure -> rejected = failure instanceof DiskFullException ? write : null);
        }

        /// A group whose records were all corrupt is like one on a new disk: unproven. A group that
        /// counts has all that it had, or else knows where its log has ended.
        void assertKnowsOfAnyLoss(SharedLog shared) throws IOException {
            var files = shared.files(id);
            var expected = workload.expected();
            if (files.lastEntry().equals(Ballot.UNKNOWN) || !shared.groups().contains((long) id)) {
                return;
            }
            var last = expected.idAt(expected.lastIndex());
            assertThat(files.lastEntry()).isEqualTo(last);
            try {
                recover(shared);
            } catch (CorruptLogException damaged) {
                files.replace();
                assertThat(shared.open(id).recovery().ballot())
                        .isEqualTo(expected.ballot().withCorruption(last));
            }
        }
    }
}
