package io.balsa.server.service.backup;

import io.balsa.kv.store.files.Pin;
import io.balsa.server.service.backup.BackupReadView.State;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.Timeline;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The backup during one term of leadership, once its destination has been listed. It decides when
/// a checkpoint is due, and knows what is restorable. Thread-safe.
///
/// Changes and checkpoints are uploaded by separate background tasks, so that a checkpoint of many
/// gigabytes does not delay the changes. The second task also verifies that the backup is still
/// complete, and deletes what has expired.
final class TermBackup {
    private static final Logger LOG = LoggerFactory.getLogger(TermBackup.class);

    /// Bounds the number of change objects that a restore reads, if the store changes slowly.
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofHours(1);

    /// If it changes quickly, a checkpoint follows changes of the store's size, or of this many
    /// objects.
    private static final int CHECKPOINT_OBJECTS_MIN = 16;

    /// The destination is inspected once in this many intervals: every ten minutes by default.
    private static final int INTERVALS_PER_INSPECTION = 120;

    private final ContinuousBackup.Parts parts;
    private final BackupReadView leader;
    private final Timeline timeline;
    private final ChangeUploader changes;
    private final CheckpointUploader checkpoints;
    private final UploadFailureLog failures = new UploadFailureLog(LOG, "the backup's checkpoints");

    // Guarded by this.
    private @Nullable ObjectName lastChanges;
    private @Nullable ObjectName lastCheckpoint;
    private @Nullable Instant oldest;

    /// The last object that needs a checkpoint at or after it; null if the backup is complete.
    private @Nullable ObjectName gap;

    private long bytesSinceCheckpoint;
    private long uploadedNanos;
    private long uploadedRevision;
    private @Nullable Restorable restorable;
    private boolean isMaintaining;
    private long inspectionDueNanos;

    /// The backup has all that was acknowledged before `nanos`.
    record Restorable(long nanos, BackupStatus.Span span) {}

    /// Finds out where the previous leader has stopped. Blocks.
    TermBackup(ContinuousBackup.Parts parts, BackupReadView leader) throws IOException {
        this.parts = parts;
        this.leader = leader;
        this.timeline = Timeline.of(parts.destination(), parts.cluster(), leader.timeline());
        this.checkpoints = new CheckpointUploader(timeline, parts.objectBytes());
        this.inspectionDueNanos = parts.runtime().scheduler().nanoTime();
        var all = timeline.checkpoints();
        var checkpoint = all.isEmpty() ? null : all.getLast();
        var later = timeline.changesAfter(checkpoint);
        var last = later.isEmpty() ? checkpoint : later.getLast();
        if (last != null && !leader.follows(last)) {
            leader.abandonTimeline();
            throw new IOException(
                    ("the timeline %s is ahead of this cluster, which must run on an older copy of"
                                    + " its data; starting a new timeline")
                            .formatted(timeline.name()));
        }
        this.lastChanges = last;
        this.lastCheckpoint = checkpoint;
        this.oldest = all.isEmpty() ? null : all.getFirst().time();
        this.gap = checkpoint != null && reaches(checkpoint, later, last) ? null : last;
        var revision = last == null ? ObjectName.GAP : last.revision();
        leader.continueAfter(revision);
        this.changes =
                new ChangeUploader(
                        timeline, leader, parts.replica().changes(), parts.objectBytes(), revision);
    }

    private static boolean reaches(
            ObjectName checkpoint, List<ObjectName> later, @Nullable ObjectName wanted) {
        var chain = Timeline.chain(checkpoint, later);
        var end = chain.isEmpty() ? checkpoint : chain.getLast();
        return wanted == null || end.compareTo(wanted) >= 0;
    }

    /// Null until this term has caught up. The names of its predecessor's objects do not tell how
    /// far behind they are: their time may be that of a much later revision.
    synchronized @Nullable Restorable restorable() {
        return restorable;
    }

    /// Uploads the changes up to now, and starts what else is due. Blocks.
    void upload(BackupSettings settings) throws IOException {
        var pin = parts.replica().pin();
        State checkpoint = null;
        try {
            var state = leader.read();
            var hasObject =
                    changes.upload(state, isCheckpointDue(state, settings), this::onUploaded);
            onCaughtUp(state);
            checkpoint = hasObject && isCheckpointDue(state, settings) ? state : null;
        } finally {
            // Also after a failure: if the destination is full, expiry makes room.
            startMaintenance(checkpoint, pin, settings);
        }
    }

    private synchronized void onUploaded(ObjectName name, int bytes) {
        lastChanges = name;
        gap = name.after() == ObjectName.GAP ? name : gap;
        bytesSinceCheckpoint += bytes;
    }

    private synchronized boolean isCheckpointDue(State state, BackupSettings settings) {
        if (isMaintaining || gap != null || lastCheckpoint == null) {
            return !isMaintaining;
        }
        var age = Duration.between(lastCheckpoint.time(), state.mark().time()).abs();
        var isOld =
                age.compareTo(CHECKPOINT_INTERVAL) >= 0 || age.compareTo(settings.retention()) >= 0;
        var bytesMax =
                Math.max(state.liveBytes(), (long) CHECKPOINT_OBJECTS_MIN * parts.objectBytes());
        return !lastCheckpoint.equals(lastChanges) && (isOld || bytesSinceCheckpoint >= bytesMax);
    }

    private synchronized void onCaughtUp(State state) {
        uploadedNanos = state.nanos();
        uploadedRevision = state.mark().revision();
        updateRestorable();
    }

    /// @param checkpoint the state that the last change object ends with; null if none is due
    /// @param pin is closed when it is no longer needed
    private synchronized void startMaintenance(
            @Nullable State checkpoint, Pin pin, BackupSettings settings) {
        var last = lastChanges;
        var isInspectionDue = parts.runtime().scheduler().nanoTime() - inspectionDueNanos >= 0;
        if (last == null || isMaintaining || (checkpoint == null && !isInspectionDue)) {
            pin.close();
            return;
        }
        isMaintaining = true;
        parts.runtime().background().execute(() -> maintain(last, checkpoint, pin, settings));
    }

    private synchronized void updateRestorable() {
        if (gap == null && oldest != null) {
            var span = new BackupStatus.Span(oldest, uploadedRevision);
            restorable = new Restorable(uploadedNanos, span);
        }
    }

    private void maintain(
            ObjectName last, @Nullable State checkpoint, Pin pin, BackupSettings settings) {
        var runtime = parts.runtime();
        var all = new ArrayList<ObjectName>();
        try {
            try (pin) {
                all.addAll(listCheckpoints(last));
                inspect(all, last);
                if (checkpoint != null) {
                    var scan = new PacedScan("a checkpoint", runtime, () -> !leader.isLeading());
                    checkpoints.upload(last, checkpoint, scan);
                    all.add(last);
                    onCheckpoint(last, all.getFirst());
                }
            } finally {
                expire(all, settings);
            }
            failures.onSuccess();
        } catch (IOException | RuntimeException failure) {
            if (leader.isLeading()) {
                failures.onFailure(failure, runtime.scheduler().nanoTime());
            }
        } finally {
            synchronized (this) {
                isMaintaining = false;
            }
        }
    }

    /// Fails if a later leader has uploaded one. Its value objects must not be reused: they lack
    /// the values that were overwritten after `last`.
    private List<ObjectName> listCheckpoints(ObjectName last) throws IOException {
        var all = timeline.checkpoints();
        if (!all.isEmpty() && all.getLast().compareTo(last) > 0) {
            throw new IOException("another leader has uploaded the checkpoint " + all.getLast());
        }
        return all;
    }

    private void expire(List<ObjectName> all, BackupSettings settings) throws IOException {
        if (!all.isEmpty() && isComplete()) {
            var cutoff = parts.runtime().wallClock().instant().minus(settings.retention());
            onExpired(
                    new BackupExpiry(timeline, leader).deleteBefore(cutoff, all).getFirst(),
                    settings);
        }
    }

    /// Objects may have been deleted, or the key may have changed.
    private void inspect(List<ObjectName> all, ObjectName last) throws IOException {
        var checkpoint = all.isEmpty() ? null : all.getLast();
        var isIntact =
                checkpoint != null
                        && checkpoints.inspect(checkpoint)
                        && reaches(checkpoint, timeline.changesAfter(checkpoint), last);
        synchronized (this) {
            if (!isIntact && gap == null) {
                LOG.warn("objects of the backup are missing or unreadable; uploading a checkpoint");
                gap = last;
                restorable = null;
            }
        }
    }

    private synchronized boolean isComplete() {
        return gap == null;
    }

    private synchronized void onCheckpoint(ObjectName name, ObjectName first) {
        lastCheckpoint = name;
        oldest = first.time();
        bytesSinceCheckpoint = 0;
        gap = gap != null && gap.compareTo(name) > 0 ? gap : null;
        updateRestorable();
    }

    private synchronized void onExpired(ObjectName first, BackupSettings settings) {
        oldest = first.time();
        var pause = settings.interval().multipliedBy(INTERVALS_PER_INSPECTION);
        inspectionDueNanos = parts.runtime().scheduler().nanoTime() + pause.toNanos();
    }
}
