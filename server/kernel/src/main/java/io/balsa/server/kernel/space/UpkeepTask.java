package io.balsa.server.kernel.space;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.Histogram;
import io.balsa.base.Lane;
import io.balsa.base.time.Backoff;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.raft.Consistency;
import io.balsa.raft.Trigger;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Runs the background work on the revision files, in short steps on one lane.
///
/// It runs after every mebibyte of writes, often while there are dead bytes, and once a second
/// otherwise. All amounts are fractions of the file size, so a simulation with tiny files takes the
/// same paths as production.
///
/// A step that fails loses nothing and is retried. Only a bug ends the task, and then the member
/// must stop, because its disk would fill up.
public final class UpkeepTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UpkeepTask.class);

    private static final Backoff PAUSE = new Backoff(MILLISECONDS.toNanos(50), SECONDS.toNanos(1));
    private static final long FAILURE_PAUSE_NANOS = SECONDS.toNanos(5);

    /// Each request makes the leader take a snapshot.
    private static final long FETCH_PAUSE_NANOS = SECONDS.toNanos(10);

    /// A disk that hangs must not prevent a shutdown.
    private static final long CLOSE_TIMEOUT_NANOS = SECONDS.toNanos(10);

    /// 4 MiB by default. Larger fsyncs would delay those of the Raft log.
    private static final int SYNCS_PER_FILE = 16;

    private final Upkeep files;
    private final ReplicatedStore store;
    private final ManagedMember<?> node;
    private final Scheduler clock;
    private final DiskSpace space;
    private final RevisionSpace usage;
    private final CleaningSchedule cleaning;
    private final ScrubSchedule scrubbing;
    private final Repair repair;
    private final LostKeys lostKeys;
    private final Lane lane;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    private volatile long supersedingBytes = Long.MAX_VALUE;

    // Confined to the lane.
    private int idleRuns;
    private long fetchAt;
    private long syncAt;

    /// Completes when a full disk has released its reserve for cleaning.
    private CompletableFuture<?> reserveReleased = completedFuture(null);

    /// How far the scrub and the repairs have come.
    ///
    /// @param scrubPasses the completed passes over all files
    /// @param scrubbedShare of the current pass, from 0 to 1; 1 between passes
    /// @param repairedFiles the damaged files that were replaced
    public record Progress(long scrubPasses, double scrubbedShare, long repairedFiles) {}

    /// Starts the task, which runs until it is closed.
    ///
    /// @param usage registered with the disk of `node`
    /// @param scrubIntervalNanos between the starts of two scrubs; `Long.MAX_VALUE` for none
    /// @param bufferBytesMax how much of the latest revisions may wait for a slow disk
    public UpkeepTask(
            Upkeep files,
            RevisionSpace usage,
            ReplicatedStore store,
            ManagedMember<?> node,
            CompactionLog compactions,
            long scrubIntervalNanos,
            long bufferBytesMax,
            ServiceRuntime runtime) {
        this.files = files;
        this.store = store;
        this.node = node;
        this.clock = runtime.scheduler();
        this.syncAt = clock.nanoTime();
        this.fetchAt = syncAt;
        this.space = node.diskSpace();
        this.usage = usage;
        this.cleaning = new CleaningSchedule(files, space, node.trigger(), compactions, syncAt);
        this.scrubbing = new ScrubSchedule(files, scrubIntervalNanos, syncAt);
        this.lostKeys = new LostKeys(files, store, syncAt);
        this.lane = runtime.lane("upkeep", this::run);
        this.repair = new Repair(files, store, node, lane::wake, syncAt);
        usage.onRequest(lane::wake);
        files.writeBehind(bufferBytesMax, lane::wake);
        files.timeSyncsWith(clock::nanoTime);
        lane.wake();
    }

    /// Tells the size of the leader's files while the others have applied more than this member,
    /// and could replace all its files; otherwise `Long.MAX_VALUE`. Thread-safe.
    public void onOthers(long supersedingBytes) {
        this.supersedingBytes = supersedingBytes;
    }

    private void run() {
        try {
            var now = clock.nanoTime();
            usage.acceptRequests();
            var statistics = files.statistics();
            sync(statistics, now);
            var isBusy = repair.advance(statistics, now);
            var isFreeing = clean(statistics, now);
            fetchIfLeftBehind(now);
            scrubbing.advance(statistics, now);
            lostKeys.advance(now);
            idleRuns = isBusy || isFreeing ? 0 : idleRuns + 1;
            lane.wakeAt(clock.nanoTime() + PAUSE.nanos(idleRuns));
        } catch (RuntimeException | Error bug) {
            failure.complete(bug);
        }
    }

    /// Returns whether there is more to free.
    private boolean clean(Statistics statistics, long now) {
        if (usage.setGarbage(cleaning.hasWork(statistics)) && space.isFull()) {
            reserveReleased = space.measure().thenRun(lane::wake);
        }
        var isFreeing = !reserveReleased.isDone() || cleaning.advance(statistics, now);
        if (!isFreeing) {
            usage.onReclaimed();
        }
        return isFreeing;
    }

    /// A full member cannot store a compaction. But the others go on without it if they are a
    /// quorum, and once they have cleaned their files, those may fit in place of its own.
    private void fetchIfLeftBehind(long now) {
        // Unwritten entries go to the log, and then to the files, before a snapshot is restored.
        var pendingBytes = 2 * node.unwrittenBytes() + files.unwrittenBytes();
        var isLeftBehind = fitsInPlaceOfFiles(supersedingBytes, pendingBytes);
        files.setLeftBehind(isLeftBehind);
        if (isLeftBehind && store.state().disk() == DiskState.FULL && now - fetchAt >= 0) {
            fetchAt = now + FETCH_PAUSE_NANOS;
            node.fetchSnapshot();
        }
    }

    private boolean fitsInPlaceOfFiles(long bytes, long pendingBytes) {
        try {
            return bytes != Long.MAX_VALUE
                    && space.couldHold(bytes + pendingBytes, files.directoryBytes());
        } catch (IOException _) {
            return false;
        }
    }

    private void sync(Statistics statistics, long now) {
        if (now - syncAt < 0) {
            return;
        }
        try {
            files.write();
            if (statistics.unsyncedBytes() > files.fileBytes() / SYNCS_PER_FILE) {
                files.sync();
            }
        } catch (IOException problem) {
            LOG.warn("could not write the revision files: {}", problem.getMessage());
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

    /// The space on the disk of the files.
    public DiskSpace disk() {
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

    /// Frees the disk space of compacted history.
    ///
    /// Cleaning cannot go beyond the latest checkpoint, so this requests one when compactions have
    /// removed enough to pay for writing the index.
    ///
    /// Each run frees one step, about 20 MB/s, plus a multiple of what clients have written since
    /// the last run. The multiple grows with the dead share of the files, so cleaning overtakes any
    /// writer before half of the files is dead.
    static final class CleaningSchedule {
        private static final Logger LOG = LoggerFactory.getLogger(CleaningSchedule.class);

        private static final int STEPS_PER_FILE = 64;

        /// At this dead share of the files, cleaning frees as much as clients write.
        private static final double BALANCED_SHARE = 0.45;

        /// A checkpoint is worthwhile if it frees this fraction of the files, and of one full file.
        private static final int WORTHWHILE_DIVISOR = 8;

        private static final long CHECKPOINT_PAUSE_NANOS = SECONDS.toNanos(1);

        private final Upkeep files;
        private final DiskSpace space;
        private final Trigger trigger;
        private final CompactionLog compactions;

        private long lastLiveBytes = Long.MAX_VALUE;
        private CompletableFuture<?> checkpoint = completedFuture(null);
        private long checkpointAt;
        private long cleanAt;

        /// The part of the compactions' total that a checkpoint covers, or has been requested for.
        private long coveredBytes;

        private long requestedBytes;

        CleaningSchedule(
                Upkeep files,
                DiskSpace space,
                Trigger trigger,
                CompactionLog compactions,
                long now) {
            this.files = files;
            this.space = space;
            this.trigger = trigger;
            this.compactions = compactions;
            this.checkpointAt = now;
            this.cleanAt = now;
        }

        /// Returns whether there is more to do.
        boolean advance(Statistics statistics, long now) {
            var isDiskShort = space.isFull() || space.freeBytes() < statistics.bytes() / 2;
            considerCheckpoint(statistics, isDiskShort, now);
            if (now - cleanAt < 0) {
                return false;
            }
            var step = Math.ceilDiv(files.fileBytes(), STEPS_PER_FILE);
            var allowance = step + extraBytes(statistics);
            try {
                for (var left = isDiskShort ? files.fileBytes() : allowance;
                        left > 0;
                        left -= step) {
                    if (!files.clean(step)) {
                        return !checkpoint.isDone();
                    }
                }
            } catch (DiskFullException full) {
                LOG.warn("could not clean the revision files: {}", full.getMessage());
                cleanAt = now + FAILURE_PAUSE_NANOS;
                return false;
            } catch (IOException problem) {
                LOG.warn(
                        "could not clean the revision files: {}. Retrying after the next snapshot",
                        problem.getMessage());
            }
            return true;
        }

        /// Whether a compaction that has removed something waits for its checkpoint or for
        /// cleaning.
        boolean hasWork(Statistics statistics) {
            return statistics.deadBytes() > 0 || compactions.totals().bytes() > coveredBytes;
        }

        private long extraBytes(Statistics statistics) {
            var liveBytes = statistics.bytes() - statistics.deadBytes();
            var written = Math.max(0, liveBytes - lastLiveBytes);
            lastLiveBytes = Math.max(0, liveBytes);
            var deadShare = (double) statistics.deadBytes() / Math.max(1, statistics.bytes());
            return Math.min((long) (written * deadShare / BALANCED_SHARE), files.fileBytes());
        }

        private void considerCheckpoint(Statistics statistics, boolean isDiskShort, long now) {
            if (!checkpoint.isDone() || now - checkpointAt < 0) {
                return;
            }
            var compacted = compactions.totals();
            if (statistics.checkpoint().compactedRevision() >= compacted.revision()) {
                coveredBytes = compacted.bytes();
            } else if (!checkpoint.isCompletedExceptionally()) {
                coveredBytes = Math.max(coveredBytes, requestedBytes);
            }
            var base = Math.max(files.fileBytes(), isDiskShort ? 0 : statistics.bytes());
            if (compacted.bytes() - coveredBytes > base / WORTHWHILE_DIVISOR) {
                requestedBytes = compacted.bytes();
                checkpointAt = now + CHECKPOINT_PAUSE_NANOS;
                checkpoint = trigger.snapshot();
            }
        }
    }

    /// Counts and logs the keys whose latest value is lost, until all are overwritten or deleted.
    /// That takes a pass over the index, so it is done only while there are any.
    static final class LostKeys {
        private static final Logger LOG = LoggerFactory.getLogger(LostKeys.class);

        private static final long PERIOD_NANOS = SECONDS.toNanos(2);
        private static final int LOGGED_KEYS_MAX = 1_000;

        private final Upkeep files;
        private final ReplicatedStore store;
        private @Nullable CompletableFuture<OrderedKeyValues> view;
        private long loggedDigest;
        private long countAt;
        private volatile long count;

        LostKeys(Upkeep files, ReplicatedStore store, long now) {
            this.files = files;
            this.store = store;
            this.countAt = now;
        }

        void advance(long now) {
            var lost = files.lost();
            var isNew = lost.digest() != loggedDigest;
            if (view == null && (isNew || (count > 0 && now - countAt >= 0))) {
                view = store.queryAsCluster(KvStore::frozenKeyValues, Consistency.LOCAL);
            }
            if (view != null && view.isDone()) {
                if (!view.isCompletedExceptionally()) {
                    count = count(view.resultNow(), isNew);
                    loggedDigest = lost.digest();
                }
                view = null;
                countAt = now + PERIOD_NANOS;
            }
        }

        private static long count(OrderedKeyValues keyValues, boolean logs) {
            var found = new long[1];
            keyValues.scan(
                    KeyRange.ALL,
                    keyValue -> {
                        if (keyValue.isLost() && ++found[0] <= LOGGED_KEYS_MAX && logs) {
                            LOG.error(
                                    "the value of key {} is lost: overwrite or delete it",
                                    keyValue.key());
                        }
                        return true;
                    });
            return found[0];
        }

        /// Thread-safe.
        long count() {
            return count;
        }
    }

    /// Verifies all revision files once per interval, so that damage to cold values is found while
    /// other members still have good copies. The first pass begins soon after the start, because a
    /// member may never run for a whole interval.
    static final class ScrubSchedule {
        private static final Logger LOG = LoggerFactory.getLogger(ScrubSchedule.class);

        private static final long FIRST_DELAY_NANOS = MINUTES.toNanos(1);
        private static final long STEP_NANOS = SECONDS.toNanos(1);

        /// The slowest pace, 4 MiB/s by default.
        private static final int STEPS_PER_FILE = 16;

        private final Upkeep files;
        private final long intervalNanos;

        private long stepAt;
        private long passBegunAt;

        /// The total of scrubbed bytes when the current pass began; negative between passes.
        private long bytesBeforePass = -1;

        private final AtomicLong passes = new AtomicLong();
        private volatile double share;

        ScrubSchedule(Upkeep files, long intervalNanos, long now) {
            this.files = files;
            this.intervalNanos = intervalNanos;
            this.stepAt = now + Math.min(FIRST_DELAY_NANOS, intervalNanos);
        }

        void advance(Statistics statistics, long now) {
            if (intervalNanos == Long.MAX_VALUE || now - stepAt < 0) {
                return;
            }
            if (bytesBeforePass < 0) {
                bytesBeforePass = statistics.scrubbedBytes();
                passBegunAt = now;
            }
            var scrubbed = statistics.scrubbedBytes() - bytesBeforePass;
            share = Math.min(1, (double) scrubbed / Math.max(1, statistics.bytes()));
            stepAt = now + STEP_NANOS;
            try {
                if (!files.scrub(stepBytes(statistics))) {
                    endPass(statistics, now);
                }
            } catch (IOException problem) {
                LOG.warn("the scrub could not verify a revision file: {}", problem.getMessage());
            }
        }

        /// At most one file, because fsyncs and cleaning wait meanwhile.
        private long stepBytes(Statistics statistics) {
            var needed = statistics.bytes() / Math.ceilDiv(intervalNanos, STEP_NANOS);
            var least = Math.ceilDiv(files.fileBytes(), STEPS_PER_FILE);
            return Math.clamp(needed, least, files.fileBytes());
        }

        private void endPass(Statistics statistics, long now) {
            LOG.info(
                    "scrubbed {} revision files in {} s",
                    statistics.files(),
                    NANOSECONDS.toSeconds(now - passBegunAt));
            passes.incrementAndGet();
            share = 1;
            bytesBeforePass = -1;
            stepAt = passBegunAt + intervalNanos;
        }

        long passes() {
            return passes.get();
        }

        double share() {
            return share;
        }
    }
}
