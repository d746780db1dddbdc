package io.balsa.server.kernel.lifecycle;

import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Wait;
import io.balsa.server.kernel.lifecycle.LocalState.Empty;
import io.balsa.wire.v1.JoinRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// The part of the [LifecycleRules] that keeps a member from founding an empty cluster in the place
/// of one that has served. Each method returns null if the member may go on.
record FoundingRules(Intent intent, Survey survey, Empty disk) {
    private static final String REMEDIES =
            "To restore it, run 'balsa restore', or set restore.from. To start without its data,"
                    + " set a new backup.url or cluster.name";

    /// If all disks are lost, only the backup shows that there was a cluster.
    @Nullable Decision besideBackup() {
        var backups = disk.backups();
        if (backups == null) {
            return new Decision.ReadBackups();
        } else if (!backups.failure().isEmpty()) {
            return new Wait(
                    ("not founding an empty cluster yet, because backup.url cannot be read (%s),"
                                    + " and may hold the backup of a lost one. %s")
                            .formatted(backups.failure(), REMEDIES));
        } else if (!backups.timelines().isEmpty()) {
            return new Wait(
                    ("not founding an empty cluster, because backup.url holds the backup of a"
                                    + " cluster with this name, in %s. If that still has members,"
                                    + " start them. %s")
                            .formatted(backups.timelines(), REMEDIES));
        }
        return null;
    }

    /// Operators forget to remove `restore.from`. After the next loss of all disks, it would bring
    /// back the same old state, without what the restored cluster has written since.
    @Nullable Decision besideLaterBackup() {
        var backups = disk.backups();
        if (backups == null || !backups.failure().isEmpty()) {
            return besideBackup();
        }
        var later =
                backups.timelines().stream()
                        .filter(name -> intent.isRestoredAlike(TimelineNames.clusterOf(name)))
                        .toList();
        return later.isEmpty()
                ? null
                : new Wait(
                        ("not applying restore.from again, because backup.url holds the later"
                                        + " backup of a cluster that was restored from it, in %s."
                                        + " Set restore.from to that. To go back to the older"
                                        + " state, set a new backup.url or cluster.name")
                                .formatted(later));
    }

    /// A member that founds a cluster alone has no one to ask. But if it has only lost its disk,
    /// the other members call it. No other machine can do that on loopback.
    @Nullable Decision alone() {
        if (intent.address().isLoopback()) {
            return null;
        } else if (survey.action() == null) {
            return new Decision.Ask(List.of(), JoinRequest.getDefaultInstance());
        }
        var own =
                Stream.concat(survey.responses().stream(), survey.earlier().stream())
                        .filter(intent::isListedBy)
                        .findFirst();
        if (own.isPresent()) {
            return new Refuse(
                    ("this data directory is empty, but this member belongs to cluster %x, which is"
                                    + " running, with members at %s. Start it with its data, or"
                                    + " remove it from that cluster and let it join again")
                            .formatted(
                                    own.get().getCluster(), Survey.addresses(own.get()).toList()));
        }
        return survey.waitedNanos() < LifecycleRules.LEADER_CALL_NANOS
                ? new Wait(
                        "about to found a cluster, unless an existing one calls this member", true)
                : null;
    }
}
