package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.features.backup.BackupCheck.ForkException;
import io.balsa.server.features.backup.BackupLog.View;
import io.balsa.server.features.backup.ContinuousBackup.BackupSettings;
import io.balsa.server.features.backup.ContinuousBackup.BackupStatus;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.snapshot.PacedScan;
import io.balsa.server.service.backup.format.BackupState;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// The timers and the status of the backup during one term of leadership. One background task at a
/// time does all the work; a long checkpoint pauses for the uploads of changes.
final class TermBackup {
    private static final Logger LOG = LoggerFactory.getLogger(TermBackup.class);
    private static final String UPLOAD = "upload the backup";
    private static final String CHECK = "checkpoint or check the backup";
    private static final long RETRY_NANOS = SECONDS.toNanos(1);
    private static final long PIN_NANOS_MAX = MINUTES.toNanos(1);

    private final ContinuousBackup backup;
    private final long term;
    private final Supplier<BackupSettings> settings;
    private final long startNanos;

    /// Keeps the changes that are not uploaded readable, even if they are compacted.
    private final AtomicReference<@Nullable Pin> pin;

    private volatile Known known = new Known(null, 0, BackupStatus.unknown());
    private volatile long uploadedNanos;
    private volatile long beganNanos;

    /// When to upload even if the interval has not passed; null for never.
    private volatile @Nullable Long earlyNanos;

    /// Waits for the next upload that begins.
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> flush =
            new AtomicReference<>();

    private volatile long authRevision = -1;
    private volatile boolean isWorking;

    // Confined to the background task.
    private final RateLimitedLog failures = RateLimitedLog.everyMinute(LOG);
    private @Nullable BackupLog log;
    private @Nullable TimelineBackup timeline;
    private long uploadedRevision;
    private boolean isCurrent;

    /// @param nanos the backup has all that was acknowledged before; null if that is unknown
    /// @param behindMillis see [BackupState#getBehindUnixMs]
    /// @param status without its age
    private record Known(@Nullable Long nanos, long behindMillis, BackupStatus status) {}

    TermBackup(ContinuousBackup backup, long term, Supplier<BackupSettings> settings) {
        this.backup = backup;
        this.term = term;
        this.settings = settings;
        this.startNanos = backup.nanos();
        this.uploadedNanos = startNanos;
        this.earlyNanos = startNanos;
        this.pin = new AtomicReference<>(backup.replica.pin());
    }

    /// Starts what is due. Returns false if the term is over. Call it on the scheduler thread.
    boolean poll() {
        var isLeading = backup.leads(term);
        var now = backup.nanos();
        if (!isLeading
                || now - uploadedNanos > settings.get().interval().toNanos() + PIN_NANOS_MAX) {
            replacePin(null);
        }
        if (isLeading && !isWorking && isUploadDue()) {
            isWorking = true;
            backup.runtime.background().execute(this::work);
        }
        return isLeading;
    }

    /// Changes of users have no revision, so only their upload tells when they happened.
    private boolean isUploadDue() {
        var early = earlyNanos;
        return (early == null
                        ? backup.nanos() - beganNanos >= settings.get().interval().toNanos()
                        : backup.nanos() - early >= 0)
                || backup.replica.auth().revision() != authRevision
                || flush.get() != null;
    }

    /// Completes when an upload that begins after this call has ended. Thread-safe.
    CompletableFuture<Boolean> flush() {
        var done = new CompletableFuture<Boolean>();
        flush.set(done);
        return backup.leads(term) ? done : CompletableFuture.completedFuture(false);
    }

    boolean holdsPin() {
        return pin.get() != null;
    }

    private void replacePin(@Nullable Pin next) {
        var held = pin.getAndSet(next);
        if (held != null) {
            held.close();
        }
        if (next != null && !backup.leads(term)) {
            replacePin(null);
        }
    }

    /// Thread-safe.
    BackupStatus status() {
        var current = known;
        var since = current.nanos;
        var age = Duration.ofNanos(backup.nanos() - (since == null ? startNanos : since));
        var behind = Duration.ofMillis(backup.millis() - current.behindMillis);
        var isOlder = since == null && current.behindMillis != 0 && behind.compareTo(age) > 0;
        return current.status.withAge(isOlder ? behind : age);
    }

    private void work() {
        try (var _ = backup.replica.pin()) {
            try {
                maintain(upload());
            } catch (ForkException _) {
                requireNonNull(timeline).leave(settings.get().retention());
                isCurrent = false;
                earlyNanos = backup.nanos();
            } finally {
                publish();
            }
            recordWhetherBehind();
            onSuccess(CHECK);
        } catch (IOException | RuntimeException failure) {
            if (backup.leads(term) && (isCurrent || !(failure instanceof IOException))) {
                onFailure(CHECK, failure);
            }
        } finally {
            isWorking = false;
        }
    }

    /// Returns the state that the backup ends with; null after a failure.
    private @Nullable View upload() {
        var waiting = flush.getAndSet(null);
        beganNanos = backup.nanos();
        authRevision = backup.replica.auth().revision();
        earlyNanos = null;
        var next = backup.replica.pin();
        try {
            var view = connect().catchUp();
            replacePin(next);
            next = null;
            uploadedNanos = view.nanos();
            uploadedRevision = view.content().revision();
            isCurrent = true;
            onSuccess(UPLOAD);
            return view;
        } catch (IOException | CompletionException | ValueUnavailableException failure) {
            isCurrent = false;
            earlyNanos = backup.nanos() + RETRY_NANOS;
            if (backup.leads(term)) {
                onFailure(UPLOAD, failure);
            }
            return null;
        } finally {
            if (next != null) {
                next.close();
            }
            publish();
            if (waiting != null) {
                waiting.complete(isCurrent);
            }
        }
    }

    private TimelineBackup connect() throws IOException {
        if (log == null) {
            log = new BackupLog(backup, term);
            publish();
        }
        var destination = backup.archive.keys().fingerprint(settings.get().location().url());
        if (log.state().getDestination() != destination && wouldDropEncryption(log)) {
            throw new IOException(
                    "it is encrypted, but this member has no backup.key_file: set that, or use"
                            + " another bucket or directory for a backup without encryption");
        }
        log.update(state -> {
            if (state.getDestination() != destination) {
                state.setDestination(destination).clearCheckpoint().clearOldest();
            }
            return state.getTimeline().isEmpty() ? state.setTimeline(backup.newTimeline()) : state;
        });
        if (timeline == null || !timeline.name().equals(log.state().getTimeline())) {
            timeline = new TimelineBackup(backup, log);
            recordWhetherBehind();
        }
        return timeline;
    }

    /// Only the destination can tell, because several URLs may lead to it.
    private boolean wouldDropEncryption(BackupLog log) throws IOException {
        var name = log.state().getTimeline();
        if (!backup.archive.keys().isEmpty() || name.isEmpty()) {
            return false;
        }
        var objects = backup.archive.timeline(name);
        return objects.endsEncrypted(Kind.CHECKPOINTS) || objects.endsEncrypted(Kind.CHANGES);
    }

    /// Also after a failure: if the destination is full, expiry makes room.
    private void maintain(@Nullable View view) throws IOException {
        var current = timeline;
        if (current == null) {
            return;
        }
        recordWhetherBehind();
        try {
            if (view != null && current.isCheckpointDue(settings.get())) {
                var scan = new PacedScan("a checkpoint", backup.runtime, () -> !backup.leads(term));
                current.checkpoint(
                        view,
                        (step, part) -> {
                            scan.report(step, part);
                            uploadIfDue();
                        });
                publish();
            }
        } catch (IOException failure) {
            current.inspect(settings.get(), this::uploadIfDue);
            throw failure;
        }
        current.inspect(settings.get(), this::uploadIfDue);
    }

    private void uploadIfDue() {
        if (isUploadDue()) {
            upload();
        }
    }

    /// So that elections do not hide an outage.
    private void recordWhetherBehind() {
        var isBehind = !isCurrent || timeline == null || !timeline.isRestorable();
        var since = backup.millis() - status().age().toMillis();
        requireNonNull(log)
                .update(state ->
                        state.setBehindUnixMs(
                                !isBehind
                                        ? 0
                                        : state.getBehindUnixMs() == 0
                                                ? since
                                                : state.getBehindUnixMs()));
    }

    /// During a gap that is no damage, the earlier point stays restorable, until a checkpoint lets
    /// it expire.
    private void publish() {
        var current = timeline;
        var recorded = log;
        if (recorded == null) {
            return;
        }
        var before = known;
        var isOwn = current != null && current.name().equals(recorded.state().getTimeline());
        var nanos = before.nanos;
        var span = before.status.span();
        if (current == null || !isOwn || current.isDamaged() || recorded.checkpoint() == null) {
            span = null;
        } else if ((isCurrent || span != null) && current.isRestorable()) {
            nanos = uploadedNanos;
            // A repair is complete only with the next upload, which has all leases and users.
            var checked =
                    isCurrent || span == null
                            ? Instant.ofEpochMilli(current.checkedMillis())
                            : span.checked();
            span =
                    new BackupStatus.Span(
                            requireNonNull(recorded.oldest()).time(), uploadedRevision, checked);
        }
        known =
                new Known(
                        nanos,
                        recorded.state().getBehindUnixMs(),
                        new BackupStatus(
                                Duration.ZERO,
                                span,
                                recorded.state().getTimeline(),
                                current != null && current.isDamaged(),
                                current == null ? Duration.ZERO : current.checkOutage(),
                                current == null ? List.of() : current.alarms()));
    }

    private void onFailure(String work, Throwable failure) {
        var cause = FailureCauses.of(failure);
        var remedy =
                cause instanceof FileSystemException
                        ? ". Check that this member may read and write at backup.url; under"
                                + " systemd, that takes ReadWritePaths="
                        : "";
        failures.warn(work, "cannot %s; retrying: %s%s".formatted(work, cause, remedy));
    }

    private void onSuccess(String work) {
        failures.resolve(work, "can %s again".formatted(work));
    }
}
