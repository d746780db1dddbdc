package io.balsa.simulator.workload.backup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.testkit.world.Delay;
import io.balsa.simulator.cluster.SimulatedObjectStore.Conditions;
import io.balsa.simulator.property.backup.BackupTampering;
import io.balsa.simulator.property.backup.NoObjectIsOverwritten;
import io.balsa.simulator.property.backup.RestorePointsEqualTheStore;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.List;

/// A continuous backup of what the other workloads write, to an object store that is at times slow,
/// unreliable or down, damages objects or is shared with a clone, and an operator who keeps
/// restoring it.
public final class ContinuousBackupWorkload implements Workload {
    private static final Delay SLOW = new Delay(0, MILLISECONDS.toNanos(150));
    private static final List<Conditions> CONDITIONS =
            List.of(
                    Conditions.GOOD,
                    Conditions.GOOD,
                    Conditions.DOWN,
                    new Conditions(SLOW, 0),
                    new Conditions(Conditions.GOOD.latency(), 0.2),
                    new Conditions(SLOW, 0.2));

    private final WorkloadContext context;
    private final BackupTampering tampering;
    private final RestorePointsEqualTheStore restores;
    private final boolean damages;
    private final boolean hasClones;

    /// Objects are checked at least once per retention period.
    private final boolean checksOften;

    /// The revision that the backup must reach in the end; 0 while there are faults.
    private long finalRevision;

    public ContinuousBackupWorkload(WorkloadContext context) {
        var cluster = context.cluster();
        this.context = context;
        this.tampering = new BackupTampering(cluster, context.random());
        this.restores =
                context.checking(
                        new RestorePointsEqualTheStore(cluster, tampering, context.random()));
        this.damages = context.oneIn(3);
        this.hasClones = context.oneIn(4);
        context.checking(new NoObjectIsOverwritten(cluster));
        var overrides = context.settings().overrides();
        overrides.put("backup.url", "backups");
        overrides.put("backup.interval_secs", "1");
        int retentionSeconds = context.any(List.of(1, 3, 3600));
        overrides.put("backup.retention_secs", Integer.toString(retentionSeconds));
        this.checksOften = retentionSeconds <= 3;
        var objectBytes = context.any(List.of(512, 4_096, 65_536));
        cluster.limitBackupObjects(objectBytes);
    }

    @Override
    public void start() {
        if (finalRevision == 0) {
            context.cluster().objectStore().setConditions(context.any(CONDITIONS));
            restores.check();
            if (damages && context.oneIn(6)) {
                tampering.damage();
            }
            if (hasClones && context.oneIn(10)) {
                tampering.writeAsClone();
            }
            context.world().time().after(context.drawNanos(1_000), this::start);
        }
    }

    @Override
    public void finish() {
        finalRevision = context.ledger().revision();
        context.cluster().objectStore().setConditions(Conditions.GOOD);
    }

    @Override
    public List<String> pending() {
        var status = restores.status();
        var span = status == null || tampering.isForked(status.timeline()) ? null : status.span();
        if (span == null || span.revision() < finalRevision) {
            return List.of("the backup of revision " + finalRevision);
        }
        return checksOften && restores.precedesDamage(span)
                ? List.of("a check of the damaged backup")
                : List.of();
    }
}
