package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.command;
import static io.balsa.raft.testkit.contract.ExampleEntries.commandsOfSize;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.latest;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.RecoveryRules;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;

class MemberStoresTest {
    private static final int SEGMENT_BYTES = 4096;
    private static final int ENTRIES = 30;
    private static final long SNAPSHOT = 15;
    private static final Ballot BALLOT = new Ballot(3, MemberId.of(2));
    private static final EntryId LAST = new EntryId(1, ENTRIES);
    private static final String LOG = ".log";
    private static final String SNAPSHOTS = ".snapshot";

    private SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));

    /// Writes a log of several segments, and a snapshot of its first half.
    @BeforeEach
    void write() throws IOException {
        disk = new SimulatedDisk(new SplittableRandom(1));
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES);
                var snapshots = DiskSnapshots.open(disk)) {
            for (var entry : commandsOfSize(500, 1, ENTRIES)) {
                log.write(new LogWrite(BALLOT, entry.id().index() - 1, List.of(entry)));
            }
            new SnapshotWorkload().write(snapshots, SNAPSHOT);
        }
    }

    private void purge() throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            log.purge(metadata(SNAPSHOT).last());
        }
    }

    /// Corrupts the content of the first file with this suffix.
    private void corrupt(String suffix) throws IOException {
        var name = disk.list().stream().filter(file -> file.endsWith(suffix)).findFirst();
        disk.flipBit(name.orElseThrow(), 8L * (suffix.equals(LOG) ? 1_000 : 4_200));
    }

    private SegmentFiles files() {
        return new SegmentFiles(disk, SEGMENT_BYTES);
    }

    private MemberStores repair() throws IOException {
        return MemberStores.open(files(), disk, true);
    }

    private static void assertFound(MemberStores stores, Ballot ballot, long last, long snapshot)
            throws IOException {
        assertThat(stores.log().recovery().ballot()).isEqualTo(ballot);
        assertThat(stores.log().recovery().log().lastIndex()).isEqualTo(last);
        assertThat(latest(stores.snapshots())).isEqualTo(snapshot);
        stores.close();
    }

    @Test
    void leavesIntactFilesAlone() throws IOException {
        purge();
        var stores = repair();
        assertThat(stores.repairs()).isEmpty();
        assertFound(stores, BALLOT, ENTRIES, SNAPSHOT);
    }

    @Test
    void beginsANewLogAfterTheSnapshotAndRemembersTheLoss() throws IOException {
        purge();
        corrupt(LOG);
        assertThatThrownBy(() -> MemberStores.open(files(), disk, false))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("Nothing was changed");

        var stores = repair();

        assertThat(stores.repairs()).singleElement().asString().matches("\\d+\\.log, offset .+\\.");
        assertFound(stores, BALLOT.withCorruption(LAST), 0, SNAPSHOT);
        assertFound(repair(), BALLOT.withCorruption(LAST), 0, SNAPSHOT);
    }

    @Test
    void doesNotKnowWhereTheLogEndedIfItsLastFileIsGone() throws IOException {
        disk.delete(disk.list().stream().filter(file -> file.endsWith(LOG)).toList().getLast());
        assertFound(repair(), BALLOT.withCorruption(Ballot.UNKNOWN), 0, SNAPSHOT);
    }

    /// The member may have received some entries again, and more than it had.
    @Test
    void remembersTheLaterEndIfItsLogIsCorruptAgain() throws IOException {
        corrupt(LOG);
        var stores = repair();
        var ballot = BALLOT.withCorruption(LAST);
        stores.log().write(new LogWrite(ballot, 0, commandsOfSize(500, 1, ENTRIES + 9)));
        stores.close();
        corrupt(LOG);
        var later = BALLOT.withCorruption(new EntryId(1, ENTRIES + 9));
        assertFound(repair(), later, 0, SNAPSHOT);
    }

    @Test
    void needsNoSnapshotIfTheWholeLogIsThere() throws IOException {
        corrupt(SNAPSHOTS);
        assertFound(repair(), BALLOT, ENTRIES, 0);
    }

    @Test
    void beginsEmptyIfTheLogNeedsTheCorruptSnapshot() throws IOException {
        purge();
        corrupt(SNAPSHOTS);
        var stores = repair();
        assertThat(stores.repairs()).hasSize(2);
        assertFound(stores, BALLOT.withCorruption(LAST), 0, 0);
    }

    @Test
    void beginsWithoutATermIfTheBallotIsCorruptToo() throws IOException {
        disk.flipBit("ballot", 100);
        disk.flipBit("ballot", 8 * 4_096 + 100);
        assertFound(repair(), Ballot.NONE.withCorruption(Ballot.UNKNOWN), 0, SNAPSHOT);
    }

    @Test
    void keepsCorruptFilesUntilTheMemberHasEverythingAgain() throws IOException {
        corrupt(LOG);
        var stores = repair();
        assertThat(disk.list()).contains("0000000001.log.damaged");
        stores.log().write(new LogWrite(BALLOT, 0, commandsOfSize(500, 1, ENTRIES)));
        stores.close();
        assertFound(repair(), BALLOT, ENTRIES, SNAPSHOT);
        assertThat(disk.list()).noneMatch(name -> name.endsWith(".damaged"));
    }

    /// As after `vouchForThisMember`: the member is proven, and its log has another history.
    @ParameterizedTest
    @CsvSource({"1, 30, false", "1, 0, true", "1, 29, true", "3, 40, true"})
    void deletesCorruptFilesOnlyIfTheirEntriesWereRestored(long term, int entries, boolean isKept)
            throws IOException {
        corrupt(LOG);
        try (var stores = repair()) {
            var written =
                    LongStream.rangeClosed(1, entries)
                            .mapToObj(index -> command(new EntryId(term, index), new byte[1]));
            stores.log().write(new LogWrite(BALLOT, 0, written.toList()));
        }

        for (var start = 0; start < 2; start++) {
            files().keepUnrestored(disk);
            MemberStores.openIntact(files(), disk).close();

            assertThat(disk.exists("0000000001.log.damaged-1")).isEqualTo(isKept);
            assertThat(disk.list()).noneMatch(name -> name.endsWith(".damaged"));
        }
    }

    @Test
    void rejectsDataThatMustNotBeUsed() throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            log.markUnusable("it has diverged");
        }
        assertThatThrownBy(this::repair)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("it has diverged");
        assertThat(disk.list()).contains("0000000001.log");
    }

    @Test
    void reportsACorruptSnapshotIfItMayNotRepair() throws IOException {
        var name = disk.list().stream().filter(file -> file.endsWith(SNAPSHOTS)).findFirst();
        disk.flipBit(name.orElseThrow(), 100);
        assertThatThrownBy(() -> MemberStores.open(files(), disk, false))
                .isInstanceOf(CorruptSnapshotException.class);
    }

    /// After some failures it does not know any more where the log ended.
    @Test
    void remembersTheLossWhereverThePowerFails() throws IOException {
        var failures = 0;
        for (var isDone = false; !isDone; failures++) {
            write();
            purge();
            corrupt(SNAPSHOTS);
            disk.losePowerAfter(failures);
            try {
                repair().close();
                isDone = true;
            } catch (PowerFailure expected) {
                disk.powerOn();
            }
            disk.cancelPowerFailure();
            var found = repair();
            var lost = found.log().recovery().ballot().lost();
            assertThat(lost).isIn(LAST, Ballot.UNKNOWN);
            assertFound(found, BALLOT.withCorruption(requireNonNull(lost)), 0, 0);
        }
        assertThat(failures).isGreaterThan(10);
    }

    @ParameterizedTest
    @CsvSource({".log, true", ".log, false", ".snapshot, true", ".snapshot, false"})
    void theLastStoredMembershipSaysWhetherOthersMayHaveTheData(String suffix, boolean isAlone)
            throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            var entries = List.of(voters(1, isAlone ? 3 : 1), voters(2, isAlone ? 1 : 3));
            log.write(new LogWrite(BALLOT, ENTRIES, entries));
        }
        purge();
        corrupt(suffix);
        var before = disk.list();

        var record = CommitRecord.inMemory();
        var content = new StoredMember(files(), disk, record).inspect(false);
        var rules =
                new RecoveryRules(
                        MemberId.of(1),
                        content.membership().voters(),
                        EntryId.NONE,
                        true,
                        requireNonNull(content.damage()));

        assertThat(rules.decide(List.of()))
                .isEqualTo(isAlone ? new Remedy.Stop() : new Remedy.Wait());
        assertThat(disk.list()).isEqualTo(before);
    }

    private static Entry voters(int number, int count) {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= count; id++) {
            addresses.put(MemberId.of(id), "address");
        }
        var payload = MembershipFormat.encode(Membership.ofVoters(addresses));
        return new Entry(new EntryId(1, ENTRIES + number), Entry.Kind.MEMBERSHIP, payload);
    }
}
