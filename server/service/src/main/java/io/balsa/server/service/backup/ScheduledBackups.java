package io.balsa.server.service.backup;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// Backs up the store periodically, and deletes old backups. Each backup includes every write that
/// was acknowledged before it started, so none is taken while the cluster has no leader.
///
/// The schedule follows the timestamp of the newest file, so restarts do not affect it. A failed
/// backup is retried after a minute.
public final class ScheduledBackups {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final long POLL_SECONDS = 60;
    private static final int BUFFER_BYTES = 1 << 16;

    private volatile Schedule schedule;
    private final BackupDirectory directory;
    private final BackupFactory factory;
    private final ServiceRuntime runtime;
    private volatile @Nullable Instant newest;

    // Confined to the scheduler thread.
    private boolean isBusy;

    // Guarded by this.
    private long pollSeconds = Long.MAX_VALUE;

    /// The backup schedule and retention.
    ///
    /// @param directory the backup directory, created if necessary
    /// @param keptMax how many files to keep
    public record Schedule(Path directory, Duration interval, int keptMax) {}

    private ScheduledBackups(
            Schedule schedule,
            BackupStorage storage,
            BackupFactory factory,
            ServiceRuntime runtime) {
        this.schedule = schedule;
        this.runtime = runtime;
        this.directory = new BackupDirectory(storage, factory.store().state().member().value());
        this.factory = factory;
    }

    /// Starts the schedule, which runs until the scheduler shuts down.
    public static ScheduledBackups start(
            Schedule schedule,
            BackupStorage storage,
            BackupFactory factory,
            ServiceRuntime runtime) {
        var backups = new ScheduledBackups(schedule, storage, factory, runtime);
        runtime.scheduler().schedule(backups::poll, SECONDS.toNanos(1));
        backups.reload(schedule);
        return backups;
    }

    /// Changes the interval and the retention, unless `changed` is for another directory.
    public synchronized void reload(Schedule changed) {
        if (!changed.directory.equals(schedule.directory)) {
            return;
        }
        schedule = changed;
        var period = Math.clamp(changed.interval.toSeconds(), 1, POLL_SECONDS);
        if (period < pollSeconds) { // A slower timer that is left over does no harm.
            pollSeconds = period;
            runtime.scheduler().repeat(this::poll, SECONDS.toNanos(period));
        }
    }

    /// When the newest backup was made; null if there is none.
    public @Nullable Instant newest() {
        return newest;
    }

    public Duration interval() {
        return schedule.interval;
    }

    private void poll() {
        if (isBusy || !isDue(runtime.wallClock().instant())) {
            return;
        }
        isBusy = true;
        var pin = factory.pins().get();
        var _ =
                factory.store()
                        .queryAsCluster(KvStore::content, Consistency.LINEARIZABLE)
                        .thenAcceptAsync(this::save, runtime.background())
                        .whenCompleteAsync(
                                (_, failure) -> {
                                    pin.close();
                                    isBusy = false;
                                    if (failure != null) {
                                        logFailure(FailureCauses.of(failure));
                                    }
                                },
                                runtime.scheduler());
    }

    /// A backup dated in the future means that the clock was set back. It is ignored.
    private boolean isDue(Instant now) {
        try {
            newest = directory.newest();
        } catch (IOException unreadable) {
            logFailure(unreadable);
            return false;
        }
        var last = newest;
        return last == null || last.isAfter(now) || !last.plus(schedule.interval).isAfter(now);
    }

    private void save(StoreContent content) {
        try {
            var snapshot =
                    factory.writer(
                            content, new PacedScan("a scheduled backup", runtime, () -> false));
            var now = runtime.wallClock().instant();
            var file =
                    directory.save(
                            now,
                            out -> {
                                var buffered = new BufferedOutputStream(out, BUFFER_BYTES);
                                snapshot.writeTo(buffered);
                                buffered.flush();
                            });
            newest = now;
            LOG.info("saved {}", schedule.directory.resolve(file));
            directory.keep(schedule.keptMax);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void logFailure(Throwable failure) {
        var origin = failure.getCause();
        var cause = origin == null ? failure : origin;
        LOG.warn(
                "backup to {} failed: {}: {}",
                schedule.directory,
                cause.getClass().getSimpleName(),
                String.valueOf(cause.getMessage()));
    }
}
