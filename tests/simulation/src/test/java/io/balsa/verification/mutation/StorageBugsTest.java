package io.balsa.verification.mutation;

import io.balsa.simulator.fault.ServerFault;
import io.balsa.simulator.property.NoInternalErrors;
import io.balsa.simulator.property.storage.DamageIsRepaired;
import io.balsa.simulator.property.storage.FilesSurviveCrashes;
import io.balsa.simulator.property.storage.NoDamageIsServed;
import io.balsa.simulator.property.storage.OnlyCompactionRemovesHistory;
import io.balsa.simulator.property.storage.SizesAgree;
import io.balsa.simulator.property.storage.SlowDisksAreInvisible;
import io.balsa.simulator.property.storage.SlowReadersKeepTheirValues;
import io.balsa.simulator.property.storage.SpaceIsReclaimed;
import io.balsa.simulator.property.storage.ValuesStayReadable;
import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation of the whole server finds bugs that are planted in the storage engine.
@Tag("nightly")
class StorageBugsTest {
    private static final BugSearch BUGS = BugSearch.in(Simulator.SERVER);
    private static final BugSearch BIT_ROT = BugSearch.with(ServerFault.BIT_ROT);

    @Test
    void findsACheckpointWithoutAnFsync() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a snapshot does not fsync the revision files",
                        "snapshot/IndexView",
                        new Change("upkeep.sync();", "")),
                FilesSurviveCrashes.class);
    }

    @Test
    void findsAMemberThatWaitsForItsOwnDisk() throws Exception {
        BUGS.assertFound(
                PlantedBug.inCore(
                        "a member applies only what its disk has",
                        "Outbox",
                        new Change(" || state.runsAhead()", "")),
                SlowDisksAreInvisible.class);
    }

    @Test
    void findsAReceiptThatWaitsForTheBallot() throws Exception {
        BUGS.assertFound(
                PlantedBug.inCore(
                        "a member that cannot store its term gets no entries",
                        "Outbox",
                        new Change("Buffered unused -> false", "Buffered unused -> true")),
                SlowDisksAreInvisible.class);
    }

    @Test
    void findsARevisionThatIsNotWrittenBehind() throws Exception {
        BUGS.assertFound(
                inStore(
                        "applying writes to the disk",
                        "files/RevisionFiles",
                        new Change("bufferedBytes() >= bufferedBytesMax", "true")),
                SlowDisksAreInvisible.class);
    }

    @Test
    void findsCleaningAheadOfTheCheckpoint() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a compaction lets cleaning begin before a snapshot has it",
                        "KvStore",
                        new Change(
                                "store.compact(revision);",
                                "store.compact(revision); upkeep.onCheckpoint("
                                        + "store.revisions().checkpoint(), files.lost(),"
                                        + " store.freeze()::forEachAtCompaction);")),
                FilesSurviveCrashes.class);
    }

    @Test
    void findsAValueThatIsNotVerified() throws Exception {
        BIT_ROT.assertFound(
                inStore(
                        "a value is returned unverified",
                        "files/ChangeReader",
                        new Change("verifyValue();\n        target.put", "target.put")),
                NoDamageIsServed.class);
    }

    @Test
    void findsAScrubThatSkipsValues() throws Exception {
        BIT_ROT.assertFound(
                inStore(
                        "the scrub verifies only metadata",
                        "files/RevisionFile",
                        new Change("records.verifyValue();", "")),
                DamageIsRepaired.class);
    }

    @Test
    void findsARetentionThatKeepsTooLittle() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the retention keeps half as many revisions",
                        "compaction/CompactionPolicy",
                        new Change("- retention.revisions()", "- retention.revisions() / 2")),
                OnlyCompactionRemovesHistory.class);
    }

    @Test
    void findsARestoreThatForgetsTheSizeOfTheHistory() throws Exception {
        BUGS.assertFound(
                inStore(
                        "a restored history counts as empty",
                        "mvcc/MvccStore",
                        new Change("historySize.restore(sizes);", "")),
                SizesAgree.class);
    }

    @Test
    void findsCleanedFilesThatStay() throws Exception {
        BUGS.assertFound(
                inStore(
                        "cleaning does not delete its inputs",
                        "files/Cleaner",
                        new Change("files.disk.delete(input.name().toString());", "")),
                SpaceIsReclaimed.class);
    }

    @Test
    void findsCleaningThatDropsLiveValues() throws Exception {
        BUGS.assertFound(
                inStore(
                        "cleaning drops the values of the revision before a compaction",
                        "files/Cleaner",
                        new Change(
                                "keyValue.modRevision() < compacted",
                                "keyValue.modRevision() < compacted - 1")),
                ValuesStayReadable.class);
    }

    /// [SlowReadersKeepTheirValues] provokes it, and the failed call is noticed first.
    @Test
    void findsAPinThatHoldsNothing() throws Exception {
        BUGS.assertFound(
                inStore(
                        "files are closed although a reader has pinned them",
                        "files/Pins",
                        new Change("ended.getFirst().pins.get() == 0", "true")),
                ValuesStayReadable.class);
    }

    @Test
    void findsASlowReaderThatIsCutOff() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a backup does not wait for its client",
                        "server/app/src/main/java/io/balsa/server/api/etcd/"
                                + "EtcdMaintenance.java",
                        new Change("STALL_MINUTES_MAX = 5", "STALL_MINUTES_MAX = 0")),
                SlowReadersKeepTheirValues.class);
    }

    @Test
    void findsAnIntactFileThatStaysMarkedAsDamaged() throws Exception {
        BugSearch.in(Simulator.ONE_MEMBER)
                .assertFound(
                        PlantedBug.inService(
                                "a single member never reads a file again that was unreadable",
                                "upkeep/Repair",
                                new Change(
                                        "files.recheck()",
                                        "others().isEmpty() ? List.of() : files.recheck()")),
                        DamageIsRepaired.class);
    }

    @Test
    void findsDamageThatIsReportedAsABug() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a backup that meets a damaged block ends with an internal error",
                        "server/app/src/main/java/io/balsa/server/api/binding/GrpcService.java",
                        new Change(
                                "case ValueUnavailableException damage"
                                        + " -> exception(RequestFailure.of(damage), status);",
                                "")),
                NoInternalErrors.class);
    }

    private static PlantedBug inStore(String name, String type, Change change) {
        var file = "server/store/src/main/java/io/balsa/kv/store/" + type + ".java";
        return PlantedBug.inFile(name, file, change);
    }
}
