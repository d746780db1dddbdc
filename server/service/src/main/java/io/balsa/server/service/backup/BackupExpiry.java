package io.balsa.server.service.backup;

import io.balsa.server.service.backup.archive.DamagedObjectException;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.Timeline;
import io.balsa.server.service.backup.archive.Timeline.Kind;
import io.balsa.server.service.backup.archive.ValueObject;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;

/// Deletes what no moment within the retention needs: all that precedes the last checkpoint before
/// it. Checkpoints go first, so that a crash leaves none without its objects. Values go last, so
/// that a reader can tell by the change objects whether a checkpoint has arrived after its expiry.
record BackupExpiry(Timeline timeline, BackupReadView leader) {
    /// A clock that has jumped ahead must not delete the whole history at once.
    private static final int CHECKPOINTS_PER_PASS = 2;

    private static final int BATCH_NAMES = 1_000;

    /// Blocks, and returns the checkpoints that are left.
    ///
    /// @param checkpoints all, in order; at least one
    List<ObjectName> deleteBefore(Instant cutoff, List<ObjectName> checkpoints) throws IOException {
        var old = checkpoints.stream().takeWhile(name -> !name.time().isAfter(cutoff)).count();
        var expired = Math.clamp(old - 1, 0, CHECKPOINTS_PER_PASS);
        var kept = checkpoints.subList(expired, checkpoints.size());
        if (old == 0) {
            return kept;
        }
        // A later leader that did not see these checkpoints might build on an expired one.
        leader.confirmLeadership();
        timeline.delete(Kind.CHECKPOINTS, checkpoints.subList(0, expired));
        deleteChangesBefore(kept.getFirst());
        deleteValuesBefore(kept);
        return kept;
    }

    private void deleteChangesBefore(ObjectName oldest) throws IOException {
        List<String> expired;
        do {
            expired =
                    timeline.list(Kind.CHANGES, BATCH_NAMES).stream()
                            .filter(name -> isBefore(ObjectName.parse(name), oldest))
                            .toList();
            timeline.delete(Kind.CHANGES, expired);
        } while (expired.size() == BATCH_NAMES);
    }

    /// A checkpoint names no older objects than the one before it in its term. So only the first of
    /// each term is read. If one is unreadable, no values are deleted until it has expired.
    private void deleteValuesBefore(List<ObjectName> kept) throws IOException {
        var unused = new TreeSet<>(timeline.list(Kind.VALUES, Integer.MAX_VALUE));
        unused.removeIf(name -> !isBefore(ValueObject.originOf(name), kept.getFirst()));
        var terms = new HashSet<Long>();
        try {
            for (var checkpoint : kept) {
                if (!unused.isEmpty() && terms.add(checkpoint.term())) {
                    var values = timeline.readCheckpoint(checkpoint).values();
                    values.forEach(each -> unused.remove(each.fileName()));
                }
            }
        } catch (DamagedObjectException _) {
            return;
        }
        timeline.delete(Kind.VALUES, List.copyOf(unused));
    }

    private static boolean isBefore(@Nullable ObjectName name, ObjectName oldest) {
        return name != null && name.compareTo(oldest) < 0;
    }
}
