package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import io.balsa.server.features.backup.BackupCheck.CheckSchedule;
import io.balsa.server.features.backup.BackupCheck.CheckSchedule.Item;
import io.balsa.server.features.backup.BackupLog.View;
import io.balsa.server.features.backup.ContinuousBackup.BackupSettings;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.features.backup.archive.Timeline.Sealed;
import io.balsa.server.features.backup.archive.ValueObject;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// The backup to one timeline during one term. It decides when a checkpoint, a check and an expiry
/// are due. Its methods block, and one thread at a time calls them. Each throws a
/// [BackupCheck.ForkException] if it meets another writer.
final class TimelineBackup {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineBackup.class);

    /// Bounds the number of change objects that a restore reads, if the store changes slowly.
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofHours(1);

    /// If it changes quickly, a checkpoint follows changes of the store's size, or of this many
    /// objects.
    private static final int CHECKPOINT_OBJECTS_MIN = 16;

    /// The period of checks and of expiry, in intervals, unless the retention is shorter: ten
    /// minutes by default.
    private static final int INTERVALS_PER_INSPECTION = 120;

    /// For how long a notice is reported as a problem.
    private static final Duration ALARM_PERIOD = Duration.ofDays(1);

    private final ContinuousBackup backup;
    private final BackupLog log;
    private final Timeline timeline;
    private final CheckSchedule schedule = new CheckSchedule();
    private final ChangeUploader changes;
    private final CheckpointUploader checkpoints;
    private final BackupCheck check;

    private long bytesSinceCheckpoint;
    private long liveBytes;
    private long inspectionDueNanos;

    /// Since when every inspection has failed; null if the last one has not.
    private @Nullable Long failingSinceNanos;

    TimelineBackup(ContinuousBackup backup, BackupLog log) {
        this.backup = backup;
        this.log = log;
        this.timeline =
                new Timeline(
                        new UnreadableObjects(backup.archive.store(), backup::nanos),
                        backup.archive.keys(),
                        log.state().getTimeline());
        this.changes = new ChangeUploader(backup, log, timeline);
        this.checkpoints =
                new CheckpointUploader(
                        backup,
                        timeline,
                        (values, millis) -> schedule.add(Item.of(values), millis));
        this.check = new BackupCheck(backup, log, timeline, changes, checkpoints, schedule);
        this.inspectionDueNanos = backup.nanos();
    }

    String name() {
        return timeline.name();
    }

    /// Whether the latest object can be restored, as far as is known.
    boolean isRestorable() {
        return log.oldest() != null && log.checkpoint() != null && !check.isDamaged();
    }

    boolean isDamaged() {
        return check.isDamaged();
    }

    List<Notice> alarms() {
        var since = backup.millis() - ALARM_PERIOD.toMillis();
        return check.notices().stream().filter(notice -> notice.millis() > since).toList();
    }

    long checkedMillis() {
        return schedule.checkedMillis();
    }

    /// For how long the objects could not be read back; zero if they can.
    Duration checkOutage() {
        return Duration.ofNanos(failingSinceNanos == null ? 0 : backup.nanos() - failingSinceNanos);
    }

    /// Uploads the changes up to now, and returns the state that the latest object ends with. It
    /// needs a pin.
    View catchUp() throws IOException {
        check.checkEnd();
        var view = log.read();
        changes.upload(view, this::onUploaded);
        liveBytes = view.liveBytes();
        return view;
    }

    private void onUploaded(Sealed object, long millis) {
        check.onUploaded(object, millis);
        bytesSinceCheckpoint += object.content().size();
    }

    boolean isCheckpointDue(BackupSettings settings) {
        var last = log.checkpoint();
        if (last == null || log.oldest() == null) {
            return true;
        }
        var age = Duration.ofMillis(backup.millis() - last.millis()).abs();
        var isOld =
                age.compareTo(CHECKPOINT_INTERVAL) >= 0 || age.compareTo(settings.retention()) >= 0;
        var bytesMax = Math.max(liveBytes, (long) CHECKPOINT_OBJECTS_MIN * backup.objectBytes);
        return last.number() < log.latest().number() && (isOld || bytesSinceCheckpoint >= bytesMax);
    }

    /// Uploads a checkpoint, unless a gap overtakes it.
    ///
    /// @param view as [#catchUp] has just returned it
    /// @param progress may catch up again
    void checkpoint(View view, Progress progress) throws IOException {
        var end = log.latest();
        var base = requireNonNullElse(log.checkpoint(), ObjectName.ROOT);
        var gaps = check.gaps();
        var bytes = bytesSinceCheckpoint;
        List<ValueObject> values;
        try {
            values = checkpoints.uploadValues(end, view, progress);
        } finally {
            if (check.gaps() != gaps) {
                checkpoints.reuse(List.of());
            }
        }
        if (check.gaps() != gaps || changes.lastGap() > end.number()) {
            return;
        }
        var millis = backup.millis();
        ObjectName name;
        try {
            name = checkpoints.upload(end.with(end.id(), base.id()), view, values);
        } catch (IOException failure) {
            changes.recordAll(); // It may exist nevertheless, so the next one needs another number.
            throw failure;
        }
        var named = values.stream().map(Item::of).collect(toSet());
        schedule.retain(item ->
                item.kind() == Kind.CHANGES
                        ? item.name().number() >= end.number()
                        : named.contains(item));
        schedule.add(Item.of(Kind.CHECKPOINTS, name), millis);
        bytesSinceCheckpoint -= bytes;
        inspectionDueNanos = backup.nanos();
        log.update(state ->
                state.setCheckpoint(name.toString())
                        .setOldest(
                                state.getOldest().isEmpty() ? name.toString() : state.getOldest())
                        .setCheckedUnixMs(schedule.checkedMillis()));
    }

    /// Reads some objects back and, once per period, deletes what has expired. It needs a pin.
    ///
    /// @param upload runs after each read and each deletion, and may catch up
    void inspect(BackupSettings settings, Runnable upload) throws IOException {
        var period =
                Collections.min(
                        List.of(
                                settings.interval().multipliedBy(INTERVALS_PER_INSPECTION),
                                settings.retention()));
        if (!isRestorable() || !check.knowsTheEnd()) {
            return;
        }
        try {
            inspect(settings.retention(), period, upload);
            failingSinceNanos = null;
        } catch (IOException failure) {
            failingSinceNanos = requireNonNullElse(failingSinceNanos, backup.nanos());
            throw failure;
        }
    }

    private void inspect(Duration retention, Duration period, Runnable upload) throws IOException {
        if (backup.nanos() - inspectionDueNanos >= 0) {
            var all = timeline.list(Kind.CHECKPOINTS, 0, Long.MAX_VALUE).names();
            expire(all, backup.time.clock().cutoffMillis(retention), upload);
            check.chooseOlder(all);
            check.auditSoon();
            inspectionDueNanos = backup.nanos() + period.toNanos();
        }
        check.step(period.toMillis(), upload);
    }

    /// The history before a fork is also that of the other writer.
    private void expire(List<ObjectName> all, long cutoffMillis, Runnable upload)
            throws IOException {
        var now = backup.millis();
        if (check.notices().stream().allMatch(notice -> notice.keepUntilMillis() < now)) {
            var needed = schedule.all(Kind.VALUES).stream().map(Item::name).toList();
            new BackupExpiry(new Timeline(timeline.store(), Keyring.NONE, name()), log, upload)
                    .deleteBefore(cutoffMillis, now, all, needed);
            deleteNoticesBefore(Math.min(cutoffMillis, now - ALARM_PERIOD.toMillis()));
        }
    }

    private void deleteNoticesBefore(long millis) throws IOException {
        try {
            for (var notice : check.notices()) {
                if (notice.millis() < millis) {
                    timeline.delete(notice);
                }
            }
        } catch (AccessDeniedException locked) {
            LOG.debug("a notice stays", locked);
        }
    }

    /// Leaves the timeline to the other writer, and tells both of the other.
    void leave(Duration retention) throws IOException {
        log.confirmLeadership();
        var next = backup.newTimeline();
        var now = backup.millis();
        timeline.put(new Notice(now, now + retention.toMillis(), Notice.Event.FORK, next));
        backup.archive.timeline(next).put(new Notice(now, 0, Notice.Event.FORK, name()));
        LOG.warn(
                "a copy of this cluster, or another writer, has added to the"
                        + " backup's timeline {}; continuing in {}",
                name(),
                next);
        log.update(state ->
                state.setTimeline(next)
                        .clearLatest()
                        .clearListed()
                        .clearCheckpoint()
                        .clearOldest());
    }
}
