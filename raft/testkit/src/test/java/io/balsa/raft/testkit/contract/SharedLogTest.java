package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.commandsOfSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

class SharedLogTest {
    private static final int SEGMENT_BYTES = 16_384;
    private static final Ballot VOTE = new Ballot(3, MemberId.of(2));

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    private final List<Optional<IOException>> results = new ArrayList<>();
    private SharedLog shared = SharedLog.open(disk, SEGMENT_BYTES, CommitRecord.inMemory());
    private boolean hasWork;

    SharedLogTest() throws IOException {}

    private void restart() throws IOException {
        disk.cutPower();
        disk.powerOn();
        shared = SharedLog.open(disk, SEGMENT_BYTES, CommitRecord.inMemory());
    }

    private LogStore.Completion noteResult() {
        return failure -> results.add(Optional.ofNullable(failure));
    }

    private void flushAll() {
        shared.onWork(() -> hasWork = true);
        do {
            hasWork = false;
            shared.flush();
        } while (hasWork);
    }

    /// Appends entries of 1,000 bytes to a closed group, one write each.
    private List<Entry> append(long group, int count) throws IOException {
        try (var store = shared.open(group)) {
            var entries = commandsOfSize(1_000, store.recovery().log().lastIndex() + 1, count);
            for (var entry : entries) {
                store.write(new LogWrite(VOTE, entry.id().index() - 1, List.of(entry)));
            }
            return entries;
        }
    }

    private void assertHolds(long group, List<Entry> entries) throws IOException {
        assertHolds(group, VOTE, entries);
    }

    private void assertHolds(long group, Ballot ballot, List<Entry> entries) throws IOException {
        try (var store = shared.open(group)) {
            assertThat(store.recovery().ballot()).isEqualTo(ballot);
            assertThat(store.read(1, Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(entries);
        }
    }

    private Ballot ballotOf(long group) throws IOException {
        try (var store = shared.open(group)) {
            return store.recovery().ballot();
        }
    }

    @Test
    void writesTheBallotsAndEntriesOfAllGroupsWithOneFsync() throws IOException {
        shared.close();
        shared = SharedLog.open(disk.directory("large"), 4 << 20, CommitRecord.inMemory());
        var writesBefore = disk.writes();

        for (var group = 1; group <= 10_000; group++) {
            shared.open(group).submit(new LogWrite(VOTE, 0, commandsOfSize(8, 1, 1)), noteResult());
        }
        assertThat(results).isEmpty();
        shared.flush();

        assertThat(disk.writes() - writesBefore).isEqualTo(1);
        assertThat(results).hasSize(10_000).containsOnly(Optional.empty());
    }

    @Test
    void listsTheGroupsThatHaveWrittenAndAreNotDeleted() throws IOException {
        append(5, 1);
        append(-2, 1);
        append(9, 3);
        shared.open(4).close();
        shared.delete(9, noteResult());
        assertThatThrownBy(() -> shared.open(9)).hasMessage("the log of group 9 is in use");
        shared.flush();

        restart();

        assertThat(results).containsExactly(Optional.empty());
        assertThat(shared.groups()).containsExactly(-2L, 5L);
        assertThat(ballotOf(9)).isEqualTo(Ballot.NONE);
        var recent = append(9, 1);
        restart();
        assertHolds(9, recent);
    }

    @Test
    void cancelsAQueuedWriteWhenItsGroupIsClosed() throws IOException {
        var store = shared.open(1);
        store.submit(new LogWrite(VOTE, 0, List.of()), noteResult());
        store.close();

        shared.flush();

        assertThat(results).singleElement().matches(Optional::isPresent);
        assertThat(shared.groups()).isEmpty();
    }

    @Test
    void aQuietGroupPinsNoSegment() throws IOException {
        var quiet = append(1, 3);
        try (var voter = shared.open(3);
                var busy = shared.open(2)) {
            voter.write(new LogWrite(VOTE, 0, List.of()));
            for (var entry : commandsOfSize(1_000, 1, 2_000)) {
                busy.write(new LogWrite(null, entry.id().index() - 1, List.of(entry)));
                busy.purge(entry.id());
                assertThat(disk.usedBytes()).isLessThan(8L * SEGMENT_BYTES);
            }
        }

        restart();

        assertHolds(1, quiet);
        assertHolds(3, List.of());
    }

    @Test
    void rewritesNothingWhileMostEntriesAreLive() throws IOException {
        append(1, 100);
        flushAll();

        assertThat(disk.list()).contains("0000000001.log");
    }

    @Test
    void freesAFullDiskWhoseOldestSegmentsAreLive() throws IOException {
        var quiet = append(1, 100);
        var last = append(2, 60).getLast().id();
        disk.limitCapacity(disk.usedBytes());
        try (var store = shared.open(2)) {
            var write = new LogWrite(null, 60, commandsOfSize(7_000, 61, 3));
            assertThatThrownBy(() -> store.write(write)).isInstanceOf(DiskFullException.class);

            store.purge(last);
            flushAll();

            store.write(write);
        }
        restart();
        assertHolds(1, quiet);
    }

    @Test
    void triesAFullDiskAgainOnlyWhenItHasSpace() throws IOException {
        disk.limitCapacity(disk.usedBytes() + SEGMENT_BYTES - 1);
        var first = catchThrowable(() -> append(1, 100));

        assertThat(first).isInstanceOf(DiskFullException.class);
        assertThatThrownBy(() -> append(2, 1)).isSameAs(first);
        disk.limitCapacity(disk.usedBytes() + SEGMENT_BYTES);
        assertHolds(2, append(2, 1));
    }

    @Test
    void deletesGroupsOnAFullDiskAndReusesTheirSpace() throws IOException {
        var kept = new ArrayList<>(append(1, 20));
        disk.limitCapacity(disk.usedBytes() + 5L * SEGMENT_BYTES);
        assertThatThrownBy(() -> append(2, 1_000)).isInstanceOf(DiskFullException.class);

        for (var group = 2; group < 50; group++) { // More than fit into the last segment.
            shared.delete(group, noteResult());
        }
        flushAll();

        assertThat(results).hasSize(48).containsOnly(Optional.empty());
        kept.addAll(append(1, 30));
        assertHolds(1, kept);
    }

    @Test
    void keepsAnUnusableGroupClosedUntilItIsDeleted() throws IOException {
        append(1, 1);
        var other = append(2, 1);
        try (var store = shared.open(1)) {
            store.markUnusable("it has diverged");
        }

        restart();

        assertThatThrownBy(() -> shared.open(1)).hasMessageContaining("it has diverged");
        assertThatThrownBy(shared.files(1)::replace).isInstanceOf(CorruptLogException.class);
        assertHolds(2, other);
        shared.delete(1, noteResult());
        shared.flush();
        assertThat(ballotOf(1)).isEqualTo(Ballot.NONE);
    }

    @Test
    void repairsOneGroupWhoseSnapshotIsMissing() throws IOException {
        var other = append(2, 2);
        try (var store = shared.open(1)) {
            store.write(new LogWrite(VOTE, new EntryId(1, 50), 50, commandsOfSize(10, 51, 2)));
        }

        MemberStores.open(shared.files(1), disk.directory("snapshots"), true).close();
        restart();

        try (var store = shared.open(1)) {
            assertThat(store.recovery().log()).isEqualTo(LogSlice.EMPTY);
            assertThat(store.recovery().ballot())
                    .isEqualTo(VOTE.withCorruption(new EntryId(1, 52)));
        }
        assertHolds(2, other);
    }

    @Test
    void salvagesWhatIsKnownOfEachGroupWhereverThePowerFailsDuringTheRepair() throws IOException {
        var idle = append(1, 1);
        append(2, 30);
        var later = append(3, 2);
        disk.flipBit("0000000001.log", 8 * 5_000);
        var restoreCorruptDisk = disk.copy();

        var isDone = false;
        for (var operations = 0; !isDone; operations++) {
            disk.cutPower();
            restoreCorruptDisk.run();
            isDone = repairsWithin(operations);
            restart();

            assertThat(shared.groups()).containsExactly(1L, 2L, 3L);
            assertHolds(1, VOTE.withCorruption(Ballot.UNKNOWN), idle); // It may have voted.
            assertThatThrownBy(() -> shared.open(2)).isInstanceOf(CorruptLogException.class);
            assertThat(shared.files(2).lastEntry()).isEqualTo(new EntryId(1, 30));
            assertHolds(3, later);
            assertThat(disk.list()).contains("0000000001.log.damaged");
        }
        append(1, 1);
        shared.files(2).replace();
        append(2, 30);
        restart();
        assertThat(disk.list()).noneMatch(name -> name.contains(".damaged"));
    }

    @Test
    void aQuietGroupIsNotInDoubtIfTheLogWasClosed() throws IOException {
        var idle = append(1, 1);
        append(2, 30);
        shared.close();
        disk.flipBit("0000000001.log", 8 * 5_000);

        restart();

        assertHolds(1, idle);
    }

    @Test
    void noGroupTrustsALogThatIsShorterThanItsRecord() throws IOException {
        var record = CommitRecord.inMemory();
        var kept = append(1, 1);
        var goBack = disk.copy();
        shared = SharedLog.open(disk, SEGMENT_BYTES, record);
        append(2, 1);
        shared.recordEnd();
        goBack.run();

        shared = SharedLog.open(disk, SEGMENT_BYTES, record);

        assertHolds(1, VOTE.withCorruption(Ballot.UNKNOWN), kept);
    }

    @Test
    void keepsACorruptJournalIfAGroupHasRecoveredWithoutItsEntries() throws IOException {
        append(1, 30);
        disk.flipBit("0000000001.log", 8 * 5_000);
        restart();
        shared.files(1).replace();

        append(1, 1);
        restart();
        restart();

        assertThat(disk.list()).contains("0000000001.log.damaged-1");
    }

    /// It may be new, or all its records may have been destroyed.
    @Test
    void keepsACorruptJournalThatShowsNothingOfAGroup() throws IOException {
        append(1, 30);
        disk.flipBit("0000000001.log", 8 * 5_000);
        restart();
        shared.files(1).replace();

        append(1, 30);
        append(2, 1);
        restart();

        assertThat(disk.list()).contains("0000000001.log.damaged-1");
    }

    @Test
    void aSecondRepairKeepsBothJournals() throws IOException {
        append(1, 30);
        for (var repair = 0; repair < 2; repair++) {
            disk.flipBit("0000000001.log", 8 * 5_000);
            restart();
        }

        assertThat(disk.list()).contains("0000000001.log.damaged", "0000000001.log.damaged-1");
    }

    private boolean repairsWithin(int operations) throws IOException {
        disk.powerOn();
        disk.losePowerAfter(operations);
        try {
            assertThat(SharedLog.open(disk, SEGMENT_BYTES, CommitRecord.inMemory()).repairs())
                    .isNotEmpty();
            disk.cancelPowerFailure();
            return true;
        } catch (PowerFailure _) {
            return false;
        }
    }

    @Test
    void doesNotTrustTheEndOfALogWhoseLastSegmentIsMissing() throws IOException {
        append(1, 20);
        disk.delete("0000000002.log");

        restart();

        assertThat(ballotOf(1).lost()).isEqualTo(Ballot.UNKNOWN);
    }
}
