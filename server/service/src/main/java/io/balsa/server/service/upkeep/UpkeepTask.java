package io.balsa.server.service.upkeep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.Histogram;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.server.service.compaction.CompactionLog;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.ReplicatedStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Runs the background work on the revision files, in short steps on one lane.
///
/// It polls, so that writes need not wake it: often while there are writes or dead bytes, and once
/// a second otherwise. All amounts are fractions of the file size, so a simulation with tiny files
/// takes the same paths as production.
///
/// A step that fails loses nothing and is retried. Only a bug ends the task, and then the member
/// must stop, because its disk would fill up.
public final class UpkeepTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UpkeepTask.class);

    private static final long BUSY_PAUSE_NANOS = MILLISECONDS.toNanos(50);
    private static final long IDLE_PAUSE_NANOS = SECONDS.toNanos(1);
    private static final long FAILURE_PAUSE_NANOS = SECONDS.toNanos(5);

    /// A disk that hangs must not prevent a shutdown.
    private static final long CLOSE_TIMEOUT_NANOS = SECONDS.toNanos(10);

    /// 4 MiB by default. Larger fsyncs would delay those of the Raft log.
    private static final int SYNCS_PER_FILE = 16;

    private final Upkeep files;
    private final ReplicatedStore store;
    private final Scheduler clock;
    private final DiskSpace space;
    private final CleaningSchedule cleaning;
    private final LogTrimming trimming;
    private final ScrubSchedule scrubbing;
    private final Repair repair;
    private final LostKeys lostKeys;
    private final Lane lane;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    private volatile CompletableFuture<Void> nextMeasurement = new CompletableFuture<>();

    // Confined to the lane.
    private long pauseNanos = BUSY_PAUSE_NANOS;
    private long lastBytes;
    private long syncAt;

    /// What the task needs of its member.
    public record Parts(
            Upkeep files, ReplicatedStore store, Node<?> node, CompactionLog compactions) {}

    /// How far the scrub and the repairs have come.
    ///
    /// @param scrubPasses the completed passes over all files
    /// @param scrubbedShare of the current pass, from 0 to 1; 1 between passes
    /// @param repairedFiles the damaged files that were replaced
    public record Progress(long scrubPasses, double scrubbedShare, long repairedFiles) {}

    private UpkeepTask(Parts parts, long scrubIntervalNanos, ServiceRuntime runtime) {
        this.files = parts.files;
        this.store = parts.store;
        this.clock = runtime.scheduler();
        this.syncAt = clock.nanoTime();
        this.space = new DiskSpace(files);
        this.cleaning =
                new CleaningSchedule(files, space, parts.node.trigger(), parts.compactions, syncAt);
        this.trimming = new LogTrimming(space, parts.node.trigger());
        this.scrubbing = new ScrubSchedule(files, scrubIntervalNanos, syncAt);
        this.lostKeys = new LostKeys(files, store, syncAt);
        this.lane = runtime.lane("upkeep", this::run);
        this.repair = new Repair(files, store, parts.node, lane::wake, syncAt);
    }

    /// Starts the task, which runs until it is closed.
    ///
    /// @param scrubIntervalNanos between the starts of two scrubs; `Long.MAX_VALUE` for none
    public static UpkeepTask start(Parts parts, long scrubIntervalNanos, ServiceRuntime runtime) {
        var task = new UpkeepTask(parts, scrubIntervalNanos, runtime);
        parts.files.timeSyncsWith(runtime.scheduler()::nanoTime);
        task.lane.wake();
        return task;
    }

    /// Completes once [#space] has been measured after this call. Thread-safe.
    public CompletableFuture<Void> measureSpace() {
        var measurement = nextMeasurement;
        lane.wake();
        return measurement;
    }

    private void run() {
        try {
            var now = clock.nanoTime();
            var measurement = nextMeasurement;
            nextMeasurement = new CompletableFuture<>();
            var statistics = files.statistics();
            space.measure(statistics);
            measurement.complete(null);
            var isBusy = adjustReserve(statistics);
            trimming.advance(statistics);
            sync(statistics, now);
            isBusy |= statistics.bytes() != lastBytes;
            isBusy |= repair.advance(statistics, now);
            isBusy |= cleaning.advance(statistics, now);
            scrubbing.advance(statistics, now);
            lostKeys.advance(now);
            lastBytes = statistics.bytes();
            pauseNanos = isBusy ? BUSY_PAUSE_NANOS : Math.min(2 * pauseNanos, IDLE_PAUSE_NANOS);
            lane.wakeAt(clock.nanoTime() + pauseNanos);
        } catch (RuntimeException | Error bug) {
            failure.complete(bug);
        }
    }

    private boolean adjustReserve(Statistics statistics) {
        return space.adjustReserve(
                statistics, store.state().disk() == DiskState.FULL, cleaning.hasWork(statistics));
    }

    private void sync(Statistics statistics, long now) {
        if (now - syncAt < 0 || statistics.unsyncedBytes() <= files.fileBytes() / SYNCS_PER_FILE) {
            return;
        }
        try {
            files.sync();
        } catch (IOException problem) {
            LOG.warn("could not fsync the revision files: {}", problem.getMessage());
            syncAt = now + FAILURE_PAUSE_NANOS;
        }
    }

    /// The state of the files and the cache. Thread-safe.
    public Statistics statistics() {
        return files.statistics();
    }

    /// Thread-safe.
    public Progress progress() {
        return new Progress(scrubbing.passes(), scrubbing.share(), repair.replacedFiles());
    }

    /// The latency of fsyncs of the revision files, including those for snapshots. Thread-safe.
    public Histogram syncs() {
        return files.syncs();
    }

    /// The number of keys whose latest value is lost. Thread-safe.
    public long lostKeys() {
        return lostKeys.count();
    }

    public DiskSpace space() {
        return space;
    }

    /// Completes with the cause if the task has ended unexpectedly.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /// Waits for the current step, so that the store can be closed.
    @Override
    public void close() {
        if (lane.closeWithin(CLOSE_TIMEOUT_NANOS)) {
            repair.close();
        } else {
            LOG.warn("the upkeep of the revision files is still waiting for the disk");
        }
    }
}
