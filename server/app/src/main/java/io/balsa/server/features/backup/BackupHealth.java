package io.balsa.server.features.backup;

import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.kernel.health.HealthCheck;
import io.balsa.server.kernel.health.HealthCheck.Problems;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Reports a backup that is overdue, damaged or forked. Only the leader uploads, and knows how far
/// the backup is.
///
/// @param backup null if this member has no `backup.url`
record BackupHealth(@Nullable ContinuousBackup backup) implements HealthCheck {
    /// A backup may be this much older than its interval, so that one slow upload raises no alert.
    private static final long BACKUP_GRACE_SECONDS = 30;

    private static final String CHECK_DESTINATION =
            "Check the leader's log, and the destination in backup.url.";

    @Override
    public void describe(HealthReport.Builder report) {
        if (backup != null) {
            report.setBackups(status(backup));
        }
    }

    private static HealthReport.Backups status(ContinuousBackup backups) {
        var report = HealthReport.Backups.newBuilder();
        report.setIntervalSeconds(backups.interval().toSeconds());
        var status = backups.status();
        if (status == null) {
            return report.build();
        }
        var span = status.span();
        if (span != null) {
            report.setOldestUnixSeconds(span.oldest().getEpochSecond())
                    .setRevision(span.revision())
                    .setCheckedUnixSeconds(span.checked().getEpochSecond());
        }
        for (var notice : status.alarms()) {
            var _ =
                    notice.kind() == Notice.Event.FORK
                            ? report.setFork(notice.description())
                            : report.setDamage(notice.description());
        }
        if (status.isDamaged()) {
            report.setDamage("objects are damaged, and are being uploaded again");
        }
        return report.setAgeSeconds(status.age().toSeconds())
                .setCheckOutageSeconds(status.checkOutage().toSeconds())
                .setTimeline(status.timeline())
                .build();
    }

    @Override
    public void assess(
            HealthReport leader,
            List<HealthReport> reports,
            ClusterHealth.Builder verdict,
            Problems problems) {
        if (reports.stream().noneMatch(HealthReport::hasBackups)) {
            return;
        }
        if (!leader.hasBackups()) {
            problems.add(
                    Kind.BACKUP_OVERDUE,
                    "nothing is backed up, because the leader has no backup.url",
                    "Set the same backup.url on all members.");
            return;
        }
        var backups = leader.getBackups();
        var isRestorable = backups.getRevision() > 0;
        if (isRestorable) {
            verdict.setBackupAgeSeconds(backups.getAgeSeconds())
                    .setBackupOldestUnixSeconds(backups.getOldestUnixSeconds())
                    .setBackupRevision(backups.getRevision())
                    .setBackupCheckedUnixSeconds(backups.getCheckedUnixSeconds());
        }
        if (!backups.getTimeline().isEmpty()) {
            verdict.setBackupTimeline(backups.getTimeline());
        }
        var end =
                " This is reported for a day, or until %s/changes/notice-* is deleted."
                        .formatted(backups.getTimeline());
        if (!backups.getFork().isEmpty()) {
            problems.add(
                    Kind.BACKUP_FORKED,
                    backups.getFork(),
                    ("Give copies of the cluster another backup.url, or none. A"
                                    + " restore of this cluster must name the timeline %s.%s")
                            .formatted(backups.getTimeline(), end));
        }
        if (!backups.getDamage().isEmpty()) {
            problems.add(
                    Kind.BACKUP_DAMAGED,
                    "in the backup, " + backups.getDamage(),
                    "Find out what changes or deletes objects at backup.url, such as"
                            + " a lifecycle rule."
                            + end);
        }
        if (backups.getAgeSeconds() > backups.getIntervalSeconds() + BACKUP_GRACE_SECONDS) {
            problems.add(
                    Kind.BACKUP_OVERDUE,
                    isRestorable
                            ? "the backup is %s behind"
                                    .formatted(HealthCheck.duration(backups.getAgeSeconds()))
                            : "the backup has been incomplete or unreachable for "
                                    + HealthCheck.duration(backups.getAgeSeconds()),
                    CHECK_DESTINATION);
        } else if (backups.getCheckOutageSeconds() > BACKUP_GRACE_SECONDS) {
            problems.add(
                    Kind.BACKUP_OVERDUE,
                    "the backup may not be restorable: its check has been failing for "
                            + HealthCheck.duration(backups.getCheckOutageSeconds()),
                    CHECK_DESTINATION);
        }
    }
}
