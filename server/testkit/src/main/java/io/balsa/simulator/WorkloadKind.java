package io.balsa.simulator;

import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.autopilot.AutopilotWorkload;
import io.balsa.simulator.workload.backup.BackupsWorkload;
import io.balsa.simulator.workload.backup.ContinuousBackupWorkload;
import io.balsa.simulator.workload.keys.AlarmWorkload;
import io.balsa.simulator.workload.keys.CompactionWorkload;
import io.balsa.simulator.workload.keys.IdempotentWritesWorkload;
import io.balsa.simulator.workload.keys.KeyValueWorkload;
import io.balsa.simulator.workload.lease.LeasesWorkload;
import io.balsa.simulator.workload.lock.ElectionsWorkload;
import io.balsa.simulator.workload.lock.LocksWorkload;
import io.balsa.simulator.workload.operator.MembershipWorkload;
import io.balsa.simulator.workload.operator.UpgradeWorkload;
import io.balsa.simulator.workload.recipe.RecipesWorkload;
import io.balsa.simulator.workload.recovery.RecoveryWorkload;
import io.balsa.simulator.workload.users.UsersWorkload;
import io.balsa.simulator.workload.watch.WatchesWorkload;

import java.util.function.Function;

/// The workloads that a seed chooses from.
public enum WorkloadKind {
    /// Puts, ranges, deletes and transactions.
    KEYS(KeyValueWorkload::new),

    /// Writes of the Java client, which it retries within a session.
    IDEMPOTENT_WRITES(IdempotentWritesWorkload::new),

    /// An operator who compacts the history.
    COMPACTION(CompactionWorkload::new),

    /// A store that reaches its quota, and an operator who raises and clears alarms.
    ALARMS(AlarmWorkload::new),

    /// Watches that are slow, resumed or start in the past, and writes for them to see.
    WATCHES(WatchesWorkload::new),

    /// Leases that are renewed, revoked or left to expire.
    LEASES(LeasesWorkload::new),

    /// Contenders for the server's locks.
    LOCKS(LocksWorkload::new),

    /// Candidates and observers of the server's elections.
    ELECTIONS(ElectionsWorkload::new),

    /// Applications that use the recipes of the Java client.
    RECIPES(RecipesWorkload::new),

    /// Users and permissions that change, and clients that attempt what they may not do.
    USERS(UsersWorkload::new),

    /// An operator who adds, promotes and removes members, and transfers leadership.
    MEMBERSHIP(MembershipWorkload::new),

    /// An operator who upgrades the members one after the other.
    UPGRADE(UpgradeWorkload::new),

    /// Downloaded backups, and a restore of one.
    BACKUPS(BackupsWorkload::new),

    /// Machines without ids or an operator. The other workloads rely on both, so only
    /// [Plan#ofAutopilot] has this one.
    AUTOPILOT(AutopilotWorkload::new),

    /// A continuous backup, and restores of it. Its runs are long, so only [Plan#ofBackup] draws
    /// it.
    CONTINUOUS_BACKUP(ContinuousBackupWorkload::new),

    /// Damage to the disks of all members. It may lose writes, which the other workloads rule out,
    /// so only [Plan#ofRecovery] has this one.
    RECOVERY(RecoveryWorkload::new);

    @SuppressWarnings("ImmutableEnumChecker") // A constructor reference has no state.
    private final Function<WorkloadContext, Workload> factory;

    WorkloadKind(Function<WorkloadContext, Workload> factory) {
        this.factory = factory;
    }

    Workload create(WorkloadContext context) {
        return factory.apply(context);
    }

    /// Whether members may join the cluster in a run with this workload.
    boolean addsMembers() {
        return this == MEMBERSHIP;
    }
}
