package io.balsa.server.features.backup;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.server.features.backup.BackupCheck.ForkException;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Deletes what no moment within the retention needs: all that precedes the last checkpoint before
/// it. Checkpoints go first, so that a crash leaves none without its objects. Values go last, so
/// that a reader can tell by the change objects whether a checkpoint has arrived after its expiry.
///
/// What the store refuses to delete, as under an Object Lock, stays restorable until it does.
///
/// @param timeline without keys, because what expires may have been written with another one
/// @param upload runs after each deletion, so that slow deletions do not delay the backup
record BackupExpiry(Timeline timeline, BackupLog log, Runnable upload) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupExpiry.class);

    /// Clocks that have all jumped ahead must not delete the whole history at once.
    private static final int CHECKPOINTS_PER_PASS = 2;

    /// Blocks.
    ///
    /// @param checkpoints all, in order
    /// @param needed the value objects of the latest state
    void deleteBefore(
            long cutoffMillis,
            long nowMillis,
            List<ObjectName> checkpoints,
            List<ObjectName> needed)
            throws IOException {
        var kept = new HashSet<String>();
        var boundary = boundary(cutoffMillis, nowMillis, checkpoints, kept);
        var oldest = log.oldest();
        if (boundary == null || oldest == null) {
            return;
        }
        log.update(state ->
                boundary.number() > oldest.number() ? state.setOldest(boundary.toString()) : state);
        var first = boundary;
        if (!delete(Kind.CHECKPOINTS, boundary, _ -> true)) {
            first =
                    timeline.list(Kind.CHECKPOINTS, 0, boundary.number()).names().stream()
                            .findFirst()
                            .orElse(boundary);
            if (!addValues(first, kept)) {
                return;
            }
        }
        needed.forEach(name -> kept.add(name.key()));
        ForkException.check(timeline.list(Kind.CHANGES, 0, first.number()).names(), List.of());
        if (delete(Kind.CHANGES, first, _ -> true)) {
            delete(Kind.VALUES, first, name -> !kept.contains(name.key()));
        }
    }

    /// The last intact checkpoint before the cutoff that later ones build on; null if there is
    /// none.
    private @Nullable ObjectName boundary(
            long cutoffMillis, long nowMillis, List<ObjectName> checkpoints, Set<String> values)
            throws IOException {
        var latest = log.checkpoint();
        var lastChildren = new HashMap<Long, ObjectName>();
        checkpoints.forEach(name -> lastChildren.put(name.parent(), name));
        // A time in the future is that of a wrong clock.
        var old =
                checkpoints.stream()
                        .filter(name -> latest != null && name.number() <= latest.number())
                        .filter(name -> name.millis() <= nowMillis + RevisionTimes.SKEW_MILLIS_MAX)
                        .takeWhile(name -> name.millis() <= cutoffMillis)
                        .filter(name ->
                                name.parent() == 0 || name.equals(lastChildren.get(name.parent())))
                        .toList();
        for (var i = Math.min(CHECKPOINTS_PER_PASS, old.size() - 1);
                i >= 0 && i < old.size();
                i++) {
            if (addValues(old.get(i), values)) {
                return old.get(i);
            }
        }
        return null;
    }

    /// Returns false if the checkpoint is damaged.
    private boolean addValues(ObjectName checkpoint, Set<String> keys) throws IOException {
        try {
            timeline.open(Kind.CHECKPOINTS, checkpoint)
                    .values()
                    .forEach(each -> keys.add(each.name().key()));
            return true;
        } catch (DamagedObjectException _) {
            return false;
        }
    }

    /// Returns false if the store refuses.
    private boolean delete(Kind kind, ObjectName before, Predicate<ObjectName> isUnused)
            throws IOException {
        try {
            timeline.deleteIf(kind, before.number() - 1, isUnused, upload);
            return true;
        } catch (AccessDeniedException refused) {
            LOG.info(
                    "an expired object of the backup may not be deleted yet: {}",
                    refused.getMessage());
            return false;
        }
    }
}
