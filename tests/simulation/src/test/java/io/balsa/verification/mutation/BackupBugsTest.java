package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.backup.BackupsEqualTheStore;
import io.balsa.simulator.property.backup.NoObjectIsOverwritten;
import io.balsa.simulator.property.backup.NoPartialBackups;
import io.balsa.simulator.property.backup.RestorePointsEqualTheStore;
import io.balsa.simulator.property.backup.RestoresServeTheBackup;
import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation finds bugs in backups and restores.
@Tag("nightly")
class BackupBugsTest {
    private static final BugSearch BUGS = BugSearch.with(WorkloadKind.BACKUPS);
    private static final BugSearch CONTINUOUS = BugSearch.in(Simulator.BACKUP);

    @Test
    void aFailedUploadCountsAsDone() throws Exception {
        var next = "\n            unsent = null;";
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "the failure of an upload is ignored",
                        "backup/ChangeUploader",
                        new Change(
                                "timeline.put(object);" + next,
                                "try { timeline.put(object); } catch (IOException _) {}" + next)),
                RestorePointsEqualTheStore.class);
    }

    @Test
    void aNameIsReservedWithAnEmptyObject() throws Exception {
        var put = "store.put(path, ";
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "an empty object precedes the real one",
                        "backup/archive/Timeline",
                        new Change(put, put + "new byte[0]); " + put)),
                NoObjectIsOverwritten.class);
    }

    @Test
    void aCheckpointKeepsDeadVersions() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "a reused value object counts as wholly live",
                        "backup/CheckpointUploader",
                        new Change("candidate.keeping(survivors)", "candidate")),
                RestorePointsEqualTheStore.class);
    }

    @Test
    void expiryDeletesValuesThatAreInUse() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "old value objects are deleted unread",
                        "backup/BackupExpiry",
                        new Change("name -> !kept.contains(name.key())", "_ -> true")),
                RestorePointsEqualTheStore.class);
    }

    @Test
    void onlyTheLastObjectOfAnUploadHasLeases() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "an object that ends before the current state has no leases",
                        "backup/ChangeUploader",
                        new Change("leases.max(current)", "leases")),
                BackupsEqualTheStore.class);
    }

    @Test
    void aCheckReadsNothing() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "an object counts as checked without being read",
                        "backup/BackupCheck",
                        new Change(
                                "timeline.open(item.kind(),"
                                        + " item.name()).envelope().getSerializedSize()",
                                "timeline.store().list(\"\").size()")),
                RestorePointsEqualTheStore.class);
    }

    @Test
    void aRestoreSkipsWhatIsMissing() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "a partial restore does not report missing changes",
                        "backup/archive/RestorePoint",
                        new Change("next.number() != previous.number()", "false"),
                        new Change("recordedHash().orElse(sum[0]) != sum[0]", "false")),
                BackupsEqualTheStore.class);
    }

    @Test
    void theObjectsOfACloneCountAsOwn() throws Exception {
        CONTINUOUS.assertFound(
                PlantedBug.inService(
                        "neither writer nor reader notices a fork",
                        "backup/archive/Branch",
                        new Change("return previous.number();", "continue;")),
                RestorePointsEqualTheStore.class);
    }

    @Test
    void aBackupLacksItsLeases() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a backup omits the first lease",
                        "backup/snapshot/SnapshotWriter",
                        new Change(
                                "var lease : inOrder",
                                "var lease : inOrder.stream().skip(1).toList()")),
                BackupsEqualTheStore.class);
    }

    @Test
    void aTruncatedBackupIsAccepted() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a backup needs no checksum",
                        "backup/snapshot/SnapshotFile",
                        new Change("policy == Checksum.REQUIRED", "false")),
                NoPartialBackups.class);
    }

    @Test
    void theBackupDeterminesTheKeyThatSignsTokens() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a restore derives the signing key from the users",
                        "server/store/src/main/java/io/balsa/kv/store/auth/AuthState.java",
                        new Change(
                                "Bytes.EMPTY, usersByName",
                                "Bytes.owning(users.toString().getBytes()), usersByName")),
                RestoresServeTheBackup.class);
    }

    @Test
    void aRemovedMemberSendsItsObsoleteState() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a removed member sends a backup of its own state",
                        "backup/BackupRequests",
                        new Change("!NotAMember.isRemoved(factory.store().state())", "true")),
                BackupsEqualTheStore.class);
    }

    @Test
    void aRevokedLeaseIsSavedAsAlive() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a backup has a revoked lease as alive while its keys are being deleted",
                        "backup/snapshot/SnapshotWriter",
                        new Change("lease.isRevoked() ? 0 : ", "")),
                BackupsEqualTheStore.class);
    }
}
