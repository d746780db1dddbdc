package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.backup.BackupsEqualTheStore;
import io.balsa.simulator.property.backup.NoPartialBackups;
import io.balsa.simulator.property.backup.RestoresServeTheBackup;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation finds bugs in backups and restores.
@Tag("nightly")
class BackupBugsTest {
    private static final ServerBugs BUGS = ServerBugs.likelyIn(WorkloadKind.BACKUPS);

    @Test
    void aScheduledBackupIsStale() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a scheduled backup is a local read",
                        "backup/ScheduledBackups",
                        new Change("Consistency.LINEARIZABLE", "Consistency.LOCAL")),
                BackupsEqualTheStore.class);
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
    void anIncompleteFileHasTheNameOfABackup() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a backup is written under its final name",
                        "backup/BackupDirectory",
                        new Change("directory.save(prefix + UNFINISHED,", "directory.save(name,")),
                NoPartialBackups.class);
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
