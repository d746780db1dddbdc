package io.balsa.server.service.backup;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.files.Pin;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.ObjectStore;
import io.balsa.server.service.backup.archive.RevisionMark;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.wire.v1.HealthReport.Backups;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Keeps a copy of the store's history in an object store, a few seconds behind. Thread-safe.
///
/// The leader uploads the changes since its last upload once per interval ([ChangeUploader]), and
/// occasionally a checkpoint ([CheckpointUploader]). In between, every member marks which revision
/// it sees at which time ([RecentMarks]). A new leader lists the destination, and continues at
/// once.
///
/// ## Invariants
///
/// - **No request waits for the backup.** It only reads, on background threads. A destination that
///   fails holds one object per upload task in memory, and compacted revisions on disk for a
///   minute. If changes are gone before they are uploaded, a checkpoint bridges the gap.
/// - **Only committed state is uploaded.** So whatever a deposed leader still uploads is true, and
///   merely repeats what its successor uploads.
/// - **No object is ever overwritten with other content.** A name has the cluster's random timeline
///   and the leader's term; see [ObjectName].
///
/// Nothing is stored on the member, so a crash needs no recovery.
public final class ContinuousBackup {
    private static final Logger LOG = LoggerFactory.getLogger(ContinuousBackup.class);

    /// The time between two marks, which is the precision of a restore to a time.
    private static final long POLL_NANOS = MILLISECONDS.toNanos(250);

    private static final long RETRY_NANOS = SECONDS.toNanos(1);
    private static final long PIN_NANOS_MAX = MINUTES.toNanos(1);

    private final Parts parts;
    private final Scheduler scheduler;
    private volatile BackupSettings settings;
    private volatile @Nullable Term term;

    /// When the backup was last known to be current, under any leader; null if that is unknown.
    private volatile @Nullable Long caughtUpNanos;

    // Confined to the scheduler thread.
    private final RecentMarks marks = new RecentMarks();
    private long markedIndex;
    private boolean isMarking;

    /// What a backup is made from, and where it goes.
    ///
    /// @param replica only its thread-safe parts are used
    /// @param objectBytes the size at which an object is full
    public record Parts(
            ReplicatedStore store,
            KvStore replica,
            long cluster,
            ObjectStore destination,
            int objectBytes,
            ServiceRuntime runtime) {}

    private ContinuousBackup(BackupSettings settings, Parts parts) {
        this.settings = settings;
        this.parts = parts;
        this.scheduler = parts.runtime.scheduler();
    }

    /// Starts the backup, which runs until the scheduler shuts down.
    public static ContinuousBackup start(BackupSettings settings, Parts parts) {
        var backup = new ContinuousBackup(settings, parts);
        backup.scheduler.repeat(backup::poll, POLL_NANOS);
        return backup;
    }

    /// Changes the interval and the retention, unless `changed` is for another location.
    public void reload(BackupSettings changed) {
        if (changed.location().url().equals(settings.location().url())) {
            settings = changed;
        }
    }

    public Duration interval() {
        return settings.interval();
    }

    /// Null unless this member leads.
    public @Nullable BackupStatus status() {
        var current = term;
        if (current == null) {
            return null;
        }
        var restorable = current.restorable();
        long since =
                restorable == null
                        ? requireNonNullElse(caughtUpNanos, current.startNanos)
                        : restorable.nanos();
        return new BackupStatus(
                Duration.ofNanos(scheduler.nanoTime() - since),
                restorable == null ? null : restorable.span());
    }

    /// The age that this member would continue with as leader; zero if it knows none.
    public Duration knownAge() {
        var since = caughtUpNanos;
        return since == null ? Duration.ZERO : Duration.ofNanos(scheduler.nanoTime() - since);
    }

    /// Takes the age from a leader that has caught up or, after a restart, from any member that
    /// knows it. Call it on the scheduler thread.
    public void inheritAge(Backups report, long receivedNanosAgo) {
        if (report.getRevision() > 0 || (caughtUpNanos == null && report.getAgeSeconds() > 0)) {
            caughtUpNanos =
                    scheduler.nanoTime()
                            - receivedNanosAgo
                            - SECONDS.toNanos(report.getAgeSeconds());
        }
    }

    /// Takes the marks that this member lacks from the latest reports of the others, and adds its
    /// marks to its own report. Call it on the scheduler thread.
    public void exchangeMarks(List<Backups> others, Backups.Builder own) {
        others.forEach(marks::update);
        marks.update(own.build());
        marks.addTo(own);
    }

    /// Whether it holds a pin between uploads, as a leader normally does.
    public boolean holdsPin() {
        var current = term;
        return current != null && current.pin != null;
    }

    private void poll() {
        var current = term;
        if (current != null && !current.leader.isLeading()) {
            current.replacePin(null);
            current = null;
        }
        var state = parts.store.state();
        if (current == null && state.member().equals(state.leader())) {
            current =
                    new Term(
                            new BackupReadView(
                                    parts.store, parts.runtime, state.term(), marks.all()));
        }
        term = current;
        if (!isMarking && state.appliedIndex() != markedIndex) {
            isMarking = true;
            markedIndex = state.appliedIndex();
            var marked = current != null ? current.leader.mark() : markAsFollower();
            var _ =
                    marked.thenAcceptAsync(marks::add, scheduler)
                            .whenCompleteAsync((_, _) -> isMarking = false, scheduler);
        }
        if (current != null) {
            current.poll();
        }
    }

    private CompletableFuture<RevisionMark> markAsFollower() {
        return parts.store.queryAsCluster(
                replica -> RevisionMark.of(replica, parts.runtime.wallClock()), Consistency.LOCAL);
    }

    /// The timers of one term. Confined to the scheduler thread, except for what is volatile.
    private final class Term {
        final BackupReadView leader;
        final long startNanos = scheduler.nanoTime();

        /// Null until the destination has been listed.
        volatile @Nullable TermBackup backup;

        /// Keeps the changes that are not uploaded readable, even if they are compacted.
        volatile @Nullable Pin pin = parts.replica.pin();

        private final UploadFailureLog failures = new UploadFailureLog(LOG, "the backup");
        private long uploadedNanos = startNanos;
        private long retryNanos = startNanos;
        private boolean isBehind = true;
        private boolean isUploading;

        Term(BackupReadView leader) {
            this.leader = leader;
        }

        TermBackup.@Nullable Restorable restorable() {
            var connected = backup;
            return connected == null ? null : connected.restorable();
        }

        void poll() {
            var restorable = restorable();
            if (restorable != null) {
                caughtUpNanos = restorable.nanos();
            }
            var now = scheduler.nanoTime();
            if (now - uploadedNanos > settings.interval().toNanos() + PIN_NANOS_MAX) {
                replacePin(null);
            }
            var isDue =
                    isBehind
                            ? now - retryNanos >= 0
                            : now - uploadedNanos >= settings.interval().toNanos();
            if (!isUploading && isDue) {
                upload(now);
            }
        }

        void replacePin(@Nullable Pin next) {
            var held = pin;
            pin = next;
            if (held != null) {
                held.close();
            }
        }

        private void upload(long now) {
            isUploading = true;
            var next = parts.replica.pin();
            var _ =
                    CompletableFuture.runAsync(this::uploadChanges, parts.runtime.background())
                            .whenCompleteAsync(
                                    (_, failure) -> onDone(now, next, failure), scheduler);
        }

        /// The status appears after the first attempt. Before, an idle cluster would seem behind.
        private void uploadChanges() {
            var connected = backup;
            try {
                connected = connected != null ? connected : new TermBackup(parts, leader);
                connected.upload(settings);
            } catch (IOException failure) {
                throw new CompletionException(failure);
            } finally {
                backup = connected;
            }
        }

        private void onDone(long beganNanos, Pin next, @Nullable Throwable failure) {
            isUploading = false;
            isBehind = failure != null;
            if (!leader.isLeading()) {
                next.close();
            } else if (failure != null) {
                next.close();
                failures.onFailure(failure, scheduler.nanoTime());
                retryNanos = scheduler.nanoTime() + RETRY_NANOS;
            } else {
                replacePin(next);
                uploadedNanos = beganNanos;
                failures.onSuccess();
            }
        }
    }
}
