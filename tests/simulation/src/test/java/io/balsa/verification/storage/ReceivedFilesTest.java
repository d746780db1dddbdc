package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.world.ReadFaults;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Members end their files at different revisions, so received files overlap a member's own.
class ReceivedFilesTest {
    private static final int PUTS = 30;

    /// Entry `n` creates revision `n + 1`. The first value is large, the next four are overwritten,
    /// and the last entry compacts them.
    private static final List<Command> LOG =
            IntStream.rangeClosed(1, PUTS + 1).mapToObj(ReceivedFilesTest::entry).toList();

    private static Command entry(int index) {
        var key = Bytes.of("k" + (index == 1 ? 1 : Math.max(6, index)));
        var put =
                new Operation.Put(key, Bytes.of(index == 1 ? "v".repeat(500) : "v" + index), false);
        return index > PUTS
                ? new Command.Compact(index)
                : new Command.Execute(put, null, WorkLimits.NONE);
    }

    /// A replica that has ended a file after each of these entries.
    private static Replica withFilesEndingAt(int... indexes) throws IOException {
        var replica = new Replica(LOG, 0);
        for (var index : indexes) {
            replica.applyThrough(index);
            replica.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();
        }
        replica.checkpoint();
        return replica;
    }

    /// Its files have the revisions 2 to 11, and 7 to 31.
    private static Replica withOverlappingFiles() throws IOException {
        var replica = withFilesEndingAt(10);
        replica.install(withFilesEndingAt(5, PUTS));
        return replica;
    }

    private static void repair(Replica replica, String file, Replica sender) throws IOException {
        replica.disk.flipBit(file, 0);
        assertThatIOException().isThrownBy(() -> replica.store.upkeep().scrub(1 << 20));
        assertThat(replica.repair(sender)).isEmpty();
    }

    private static void compact(Replica replica) throws IOException {
        replica.applyThrough(PUTS + 1);
        replica.checkpoint();
    }

    @Test
    void cleaningKeepsTheRevisionsBehindAFileThatARepairPutInsideAnother() throws Exception {
        var replica = withOverlappingFiles();
        repair(replica, replica.disk.list().getFirst(), withFilesEndingAt(7, 10, PUTS));

        compact(replica);
        replica.cleanAll();
        replica.restart();

        assertThat(replica.content()).isEqualTo(withFilesEndingAt(PUTS + 1).content());
    }

    @Test
    void aPinKeepsAValueReadableThatARepairCoversWithACleanedFile() throws Exception {
        var sender = withFilesEndingAt(3, 6, PUTS + 1);
        sender.cleanAll();
        var replica = withFilesEndingAt(4, PUTS);
        assertThat(sender.disk.list()).hasSize(3);

        try (var _ = replica.store.pin()) {
            var overwrite = replica.store.changes().since(6, 1).getFirst().list().getFirst();
            compact(replica);
            repair(replica, replica.disk.list().getLast(), sender);

            assertThat(requireNonNull(overwrite.previous()).value()).isEqualTo(Bytes.of("v4"));
        }
    }

    /// As after the loss of its latest delta.
    @Test
    void aStartFromAnOlderCheckpointKeepsWhatIsCleanedFurther() throws Exception {
        var replica = rewriting(41);

        replica.revertTo(rewriting(40));
        replica.applyThrough(41);
        replica.checkpoint();

        assertThat(replica.repair()).isEmpty();
        assertThat(replica.content()).isEqualTo(rewriting(41).content());
        replica.cleanAll();
        assertThat(replica.disk.list()).noneMatch(name -> name.endsWith(".received"));
    }

    @Test
    void aMemberThatHasGivenUpItsLogAsksNoOtherForWhatItHasKept() throws Exception {
        var replica = withFilesEndingAt(10, PUTS);
        Upkeep.keepBeyond(new Checkpoint(21, -1), replica.disk);
        var earlier = withFilesEndingAt(20);
        replica.revertTo(earlier);
        var silent = new OtherFiles((_, _, _) -> new CompletableFuture<>());

        assertThat(replica.rebuildEach(() -> List.of(silent))).hasSize(1);

        assertThat(replica.content()).isEqualTo(earlier.content());
    }

    @Test
    void aKeptFileRepairsTheOneThatHasItsRevisionsAgain() throws Exception {
        var replica = withFilesEndingAt(PUTS);
        Upkeep.keepBeyond(Checkpoint.NONE, replica.disk);
        replica.revertTo(new Replica(LOG, 0));
        replica.applyThrough(PUTS);
        replica.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();

        repair(replica, replica.disk.list().get(1), new Replica(LOG, 0));

        assertThat(replica.content()).isEqualTo(withFilesEndingAt(PUTS).content());
    }

    @Test
    void aKeptFileOfALostHistoryYieldsToTheFilesOfAnyMember() throws Exception {
        var lost = new Replica(LOG.subList(1, PUTS), 0);
        lost.applyThrough(PUTS - 1);
        lost.checkpoint();
        Upkeep.keepBeyond(Checkpoint.NONE, lost.disk);
        var replica = withFilesEndingAt(10, PUTS);
        replica.disk.delete(replica.disk.list().getLast());
        replica.restart();

        assertThat(replica.repair(lost, withFilesEndingAt(PUTS))).isEmpty();

        assertThat(replica.content()).isEqualTo(withFilesEndingAt(PUTS).content());
    }

    @Test
    void aSnapshotIsRestoredWhileTheDiskIsFull() throws Exception {
        var leader = withFilesEndingAt(PUTS);
        var replica = withFilesEndingAt(5);
        replica.receiveFiles(leader);
        replica.disk.limitCapacity(0);
        replica.applyThrough(10);

        replica.restoreSnapshotOf(leader);

        assertThat(replica.content()).isEqualTo(leader.content());
    }

    /// Ten large values, which are written four times. The last entry compacts.
    private static Replica rewriting(int index) throws IOException {
        return rewriting(index, i -> "k" + i % 10);
    }

    private static Replica rewriting(int index, IntFunction<String> keys) throws IOException {
        var log = new ArrayList<Command>();
        for (var i = 0; i < 40; i++) {
            var put =
                    new Operation.Put(
                            Bytes.of(keys.apply(i)), Bytes.of("v".repeat(700) + i), false);
            log.add(new Command.Execute(put, null, WorkLimits.NONE));
        }
        log.add(new Command.Compact(41));
        var replica = new Replica(log, 0);
        replica.applyThrough(index);
        replica.checkpoint();
        replica.cleanAll();
        return replica;
    }

    @Test
    void obsoleteFilesMakeRoomForThoseOfASnapshot() throws Exception {
        var leader = rewriting(41);
        var replica = rewriting(30);
        replica.disk.limitCapacity(replica.disk.usedBytes() + 3_000);

        replica.install(leader);
        replica.restart();

        assertThat(replica.content()).isEqualTo(leader.content());
    }

    /// @param leaderIndex 41 is the compaction
    @ParameterizedTest
    @CsvSource({"checkpoint,40", "checkpoint,41", "log,40", "log,41"})
    void filesThatWereKeptAfterALossMakeRoomToo(String lost, int leaderIndex) throws Exception {
        var leader = rewriting(leaderIndex);
        var replica = afterLosing(lost, 5_000);

        replica.install(leader);
        replica.restart();

        assertThat(replica.content()).isEqualTo(leader.content());
    }

    @ParameterizedTest
    @CsvSource({"checkpoint", "log"})
    void keptFilesStayUnlessReceivedOnesHaveAllTheirRevisions(String lost) throws Exception {
        var replica = afterLosing(lost, 5_000);
        var later = replica.disk.list().stream().filter(name -> lastRevisionOf(name) > 21).toList();

        replica.receiveFiles(rewriting(20));

        assertThat(replica.disk.list()).containsAll(later);
    }

    /// What the others have applied says nothing about the revisions beyond this member's.
    @ParameterizedTest
    @CsvSource({"checkpoint", "log"})
    void aFullMemberDeletesNoKeptFileBeforeItIsReplaced(String lost) throws Exception {
        var replica = afterLosing(lost, 0);
        var later = replica.disk.list().stream().filter(name -> lastRevisionOf(name) > 6).toList();
        replica.store.upkeep().setLeftBehind(true);

        var leader = rewriting(41).store.files();
        try (var outgoing = leader.open(EntryId.NONE, InputStream.nullInputStream())) {
            replica.store.files().receive(outgoing.files()).close();
        }

        assertThat(replica.disk.list()).containsAll(later);
    }

    /// The disk has little more space than a transfer without a failure needs.
    ///
    /// @param moreBytes for the one file that ends after the checkpoint: if the restart can use it,
    ///   it is fetched again
    @ParameterizedTest
    @CsvSource({"checkpoint,40,0", "checkpoint,41,0", "log,40,2400", "log,41,0"})
    void aPowerFailureWhileFilesMakeRoomLosesNothing(String lost, int leaderIndex, int moreBytes)
            throws Exception {
        var leader = rewriting(leaderIndex);
        var spareBytes = 0;
        while (!fits(afterLosing(lost, spareBytes), leader)) {
            spareBytes += 200;
        }
        var calls = 0;
        for (var hasFailed = true; hasFailed; calls++) {
            var replica = afterLosing(lost, spareBytes + moreBytes);
            replica.disk.losePowerAfter(calls);
            try {
                replica.receiveFiles(leader);
            } catch (IOException failure) {
                assertThat(replica.disk.hasPower()).as("%s", failure).isFalse();
            }
            hasFailed = !replica.disk.hasPower();
            replica.disk.cancelPowerFailure();
            replica.restart();

            // A partial file may have holes, which fails the first attempt to complete it.
            var _ = fits(replica, leader);
            replica.install(leader);

            assertThat(replica.content()).as("after call %d", calls).isEqualTo(leader.content());
        }
        assertThat(calls).isGreaterThan(10);
    }

    private static boolean fits(Replica replica, Replica leader) {
        return catchIOException(() -> replica.receiveFiles(leader)) == null;
    }

    /// As a received file, it would not be fetched, and files that it covers would be deleted.
    @ParameterizedTest
    @CsvSource({"checkpoint", "delta"})
    void aDamagedFileThatWasKeptAfterALossStandsInForNoOther(String lost) throws Exception {
        var leader = rewriting(41);
        var cleaned = leader.disk.list().stream().filter(name -> name.endsWith("-41.rev")).toList();
        assertThat(cleaned).isNotEmpty();
        for (var rotten : cleaned) {
            var replica = rewriting(41);
            replica.disk.flipBit(rotten, 0);
            if (lost.equals("checkpoint")) {
                Upkeep.keepWithoutCheckpoint(replica.disk);
            }
            replica.revertTo(rewriting(lost.equals("checkpoint") ? 0 : 40));

            replica.install(leader);
            replica.scrub();

            assertThat(replica.store.upkeep().recheck()).isEmpty();
            assertThat(replica.disk.list()).contains(rotten.replace(".rev", ".kept"));
            assertThat(replica.content()).isEqualTo(leader.content());
        }
    }

    private static long lastRevisionOf(String file) {
        return file.endsWith(".tail") ? 0 : Long.parseLong(file.split("-", -1)[1]);
    }

    /// Its files end at other revisions than those of [#rewriting], and its disk is nearly full.
    private static Replica afterLosing(String lost, int spareBytes) throws IOException {
        var replica = rewriting(1);
        replica.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();
        replica.applyThrough(39);
        replica.checkpoint();
        if (lost.equals("log")) {
            Upkeep.keepBeyond(new Checkpoint(6, -1), replica.disk);
            replica.revertTo(rewriting(5));
        } else {
            Upkeep.keepWithoutCheckpoint(replica.disk);
            replica.revertTo(rewriting(0));
        }
        replica.disk.limitCapacity(replica.disk.usedBytes() + spareBytes);
        return replica;
    }

    @Test
    void filesThatMadeRoomAreRepairedIfTheLogFollowsInsteadOfTheSnapshot() throws Exception {
        var leader = rewriting(41);
        var replica = rewriting(30);
        replica.disk.limitCapacity(replica.disk.usedBytes() + 3_000);
        replica.receiveFiles(leader);
        assertThat(replica.store.upkeep().recheck()).isNotEmpty();

        replica.applyThrough(41);
        replica.checkpoint();
        replica.repair(leader);

        assertThat(replica.store.upkeep().recheck()).isEmpty();
        replica.restart();
        assertThat(replica.content()).isEqualTo(leader.content());
    }

    @Test
    void valuesAreReadFromTheReceivedFilesForWhichTheirOwnMadeRoom() throws Exception {
        IntFunction<String> keys = i -> i == 0 ? "cold" : "k" + i % 10;
        var leader = rewriting(41, keys);
        var replica = rewriting(30, keys);
        replica.disk.limitCapacity(replica.disk.usedBytes() + 3_000);
        replica.receiveFiles(leader);
        replica.applyThrough(41);
        assertThat(replica.store.upkeep().recheck()).isNotEmpty();

        assertThat(replica.content()).isEqualTo(leader.content());
    }

    @Test
    void theRestOfAnAbandonedTransferIsDeletedOnceACheckpointCoversIt() throws IOException {
        var replica = withFilesEndingAt(5);
        try (var outgoing =
                        withFilesEndingAt(PUTS)
                                .store
                                .files()
                                .open(EntryId.NONE, InputStream.nullInputStream());
                var incoming = replica.store.files().receive(outgoing.files())) {
            incoming.write(outgoing.files().getFirst(), ByteBuffer.allocate(10));
        }
        replica.cleanAll();
        assertThat(replica.disk.list()).anyMatch(name -> name.endsWith(".receiving"));

        compact(replica);
        replica.cleanAll();

        assertThat(replica.disk.list()).noneMatch(name -> name.endsWith(".receiving"));
    }

    /// A repair may leave dead records in a file, so two files with one name can differ.
    @Test
    void aFileThatIsResumedFromOneWithOtherRecordsIsRejected() throws IOException {
        var name = "000000000002-000000000100-0.rev";
        var first = contentOfAFileWith(Set.of(10, 20, 30));
        var second = contentOfAFileWith(Set.of(20, 30, 40));
        var file = new StateFiles.File(name, second.remaining());
        var recordBytes = second.getInt(0) + 2 * Integer.BYTES + 1;

        try (var incoming = new Replica(LOG, 0).store.files().receive(List.of(file))) {
            incoming.write(file, first.limit(recordBytes));
            assertThatIOException()
                    .isThrownBy(() -> incoming.write(file, second.position(recordBytes)))
                    .withMessageContaining("other records");
        }
    }

    private static ByteBuffer contentOfAFileWith(Set<Integer> revisions) throws IOException {
        var disk = new MemoryDisk();
        try (var files = new RevisionFiles(disk, 1_000)) {
            for (var revision : new TreeSet<>(revisions)) {
                var keyValue = new KeyValue(Bytes.of("k"), Bytes.of("v"), revision, revision, 1);
                files.append(List.of(new KeyChange(keyValue, null)));
            }
            files.skipTo(100);
            files.sync();
        }
        try (var file = disk.open(disk.list().getFirst())) {
            var content = ByteBuffer.allocate((int) file.size());
            file.read(0, content);
            return content.flip();
        }
    }

    @Test
    void filesThatWereSwappedAreDamaged() throws Exception {
        var replica = withFilesEndingAt(10, 20, PUTS);
        var names = replica.disk.list();
        replica.disk.rename(names.get(1), "other");
        replica.disk.rename(names.get(2), names.get(1));
        replica.disk.rename("other", names.get(2));
        replica.restart();

        replica.scrub();

        assertThat(replica.store.upkeep().recheck()).isEqualTo(names.subList(1, 3));
        assertThat(replica.repair(withFilesEndingAt(PUTS))).isEmpty();
        assertThat(replica.content()).isEqualTo(withFilesEndingAt(PUTS).content());
    }

    @Test
    void aFileThatWasOnlyUnreadableNeedsNoOtherMember() throws IOException {
        var replica = withFilesEndingAt(10, PUTS);
        var upkeep = replica.store.upkeep();
        var rotten = replica.disk.list().getLast();
        replica.disk.flipBit(rotten, 0);
        replica.disk.setReadFaults(new ReadFaults(1, 0));
        assertThatIOException().isThrownBy(() -> upkeep.scrub(1));
        assertThatIOException().isThrownBy(() -> upkeep.scrub(1));
        assertThat(upkeep.recheck()).hasSize(2);

        replica.disk.setReadFaults(ReadFaults.NONE);

        assertThat(upkeep.recheck()).containsExactly(rotten);
    }
}
