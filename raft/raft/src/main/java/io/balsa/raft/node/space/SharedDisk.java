package io.balsa.raft.node.space;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.Disk;
import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.disk.MemoryDisk;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.RaftState;
import io.balsa.raft.data.DiskUser;
import io.balsa.raft.spi.DiskSpace;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/// The one owner of a disk's space, for all members on it: the implementation of [DiskSpace], which
/// states the policy. Each member has a [LogAccount], through which its event loop asks without
/// blocking whether it may take entries, and whether its log is too long.
///
/// **A pass.** The `space` lane counts the entries that have been stored, measures the disk,
/// resizes the [ReserveFile], and derives two limits: `logBytesMax` and the allowance of the
/// [Intake]. It runs after every few mebibytes of entries, often while space is short, and once a
/// second otherwise. All amounts are fractions of `fileBytes`, so a simulation with tiny files
/// takes the same paths as production.
///
/// **The reserve** has four parts: enough for a file of the log, a snapshot and the output of
/// cleaning. Other programs could take it, so the file holds three of them. The file grows in small
/// steps while there is plenty of space, and never beyond what it could help to free. When the disk
/// counts as full, it shrinks to one part. That part is kept until it is needed, because whatever
/// has filled the disk may still be writing.
///
/// **Failures.** Nothing here is durable, and nothing is needed for safety. If the disk cannot be
/// measured, there are no limits, and a write that finds it full is retried until there is space.
public final class SharedDisk implements DiskSpace, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final long BUSY_PAUSE_NANOS = MILLISECONDS.toNanos(50);
    private static final long IDLE_PAUSE_NANOS = SECONDS.toNanos(1);

    /// A disk that hangs must not prevent a shutdown.
    private static final long CLOSE_TIMEOUT_NANOS = SECONDS.toNanos(5);

    private static final int RESERVE_PARTS = 4;

    /// A small disk reserves at most this fraction.
    private static final int RESERVE_DIVISOR = 8;

    /// At most 4 MiB by default. Larger fsyncs would delay those of the log.
    private static final int STEPS_PER_PART = 16;

    private static final int PORTIONS_PER_RESERVE = 8;

    /// An entry takes space in the log and in the state, and more than its payload.
    private static final int DISK_BYTES_PER_BYTE = 4;

    private final Disk disk;
    private final long fileBytes;
    private final ReserveFile reserveFile;
    private final Intake intake = new Intake();
    private final List<DiskUser> users = new CopyOnWriteArrayList<>();
    private final Queue<CompletableFuture<Void>> measurements = new ConcurrentLinkedQueue<>();

    /// Null until [#start], and always if the disk is not watched.
    private volatile @Nullable Watcher watcher;

    // What the accounts report.
    private final Set<LogAccount> accounts = new LinkedHashSet<>(); // Guarded by itself.
    private final AtomicInteger accountCount = new AtomicInteger();
    private final Queue<LogAccount> toPoll = new ConcurrentLinkedQueue<>();
    private final AtomicLong logBytes = new AtomicLong();
    private final AtomicInteger shorteningLogs = new AtomicInteger();
    private final AtomicInteger blockedLogs = new AtomicInteger();

    // The latest measurement. Written under this object's lock.
    private volatile long freeBytes = UNKNOWN;
    private volatile long capacityBytes;
    private volatile long reserveBytes;
    private volatile boolean isFull;
    private volatile long logBytesMax = UNKNOWN;

    /// The next pass is due when the intake has reached this.
    private volatile long measureAtBytes = UNKNOWN;

    private volatile boolean isClosed;

    // Confined to the lane.
    private final Set<LogAccount> polled = new LinkedHashSet<>();
    private long wakeLogsAt = Long.MIN_VALUE;

    private record Watcher(LaneRuntime runtime, Lane lane) {}

    /// @param directory any directory on the disk, for the reserve file
    /// @param fileBytes the size of the largest files that the members on the disk write
    public SharedDisk(Disk directory, long fileBytes) {
        disk = directory;
        this.fileBytes = fileBytes;
        reserveFile = new ReserveFile(directory);
    }

    /// For a member without a disk. It has no limits, and needs no thread.
    public static SharedDisk unlimited() {
        return new SharedDisk(new MemoryDisk(), 0);
    }

    /// Measures the disk, and keeps doing so until this is closed. Call it once, before the first
    /// member runs.
    ///
    /// @param runtime must stop the members if a lane fails, or their limits would stand still
    public void start(LaneRuntime runtime) {
        renewLimits(runtime.now(), measureNow());
        if (fileBytes > 0) {
            watcher = new Watcher(runtime, runtime.lane("space", this::runPass));
            wake();
        }
    }

    /// Opens the account of a member that starts.
    ///
    /// @param state thread-safe
    /// @param wakeLoop called on any thread when the log has become too long
    public LogAccount openAccount(Supplier<RaftState> state, Runnable wakeLoop) {
        var account = new LogAccount(this, state, wakeLoop);
        synchronized (accounts) {
            accounts.add(account);
        }
        accountCount.incrementAndGet();
        return account;
    }

    /// The payload that the members have taken since the start.
    public long takenBytes() {
        return intake.takenBytes();
    }

    /// How much payload the members take at a time once only the reserve is left.
    public long portionBytes() {
        return 1 + reserveBytes / PORTIONS_PER_RESERVE;
    }

    // ---- For applications ----

    @Override
    public long freeBytes() {
        return freeBytes;
    }

    @Override
    public long capacityBytes() {
        return capacityBytes;
    }

    @Override
    public long reserveBytes() {
        return reserveBytes;
    }

    @Override
    public boolean isNearlyFull() {
        return freeBytes <= 2 * reserveBytes;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public boolean couldHold(long bytes, long replacedBytes) {
        return sum(bytes, reserveBytes) < sum(measureFree(), replacedBytes);
    }

    @Override
    public CompletableFuture<Void> measure() {
        if (watcher == null) {
            return completedFuture(null);
        }
        var measurement = new CompletableFuture<Void>();
        measurements.add(measurement);
        wake();
        if (isClosed) {
            complete(takeMeasurements());
        }
        return measurement;
    }

    /// Accounts for the files of `user`. Blocks on the disk.
    public void register(DiskUser user) {
        users.add(user);
        measureNow();
        wake();
    }

    /// Stops accounting for the files of `user`.
    public void unregister(DiskUser user) {
        users.remove(user);
    }

    /// See [DiskUser#isDamaged].
    public boolean hasDamagedFiles() {
        return users.stream()
                .anyMatch(user ->
                        Boolean.TRUE.equals(call(user, "DiskUser.isDamaged", DiskUser::isDamaged)));
    }

    // ---- For accounts ----

    long room() {
        return intake.room();
    }

    boolean take(long bytes) {
        if (intake.room() == 0) {
            return false;
        }
        if (intake.take(bytes) >= measureAtBytes) {
            measureAtBytes = UNKNOWN;
            wake();
        }
        return true;
    }

    /// Only logs above an equal share are shortened, so that idle groups take no snapshots.
    boolean isLong(long bytes) {
        var limit = logBytesMax;
        return logBytes.get() > limit && bytes > limit / Math.max(1, accountCount.get());
    }

    void onLogChanged(long deltaBytes) {
        logBytes.addAndGet(deltaBytes);
    }

    void onShortening(boolean isShortening) {
        shorteningLogs.addAndGet(isShortening ? 1 : -1);
    }

    void onBlocked(boolean isBlocked) {
        if (blockedLogs.addAndGet(isBlocked ? 1 : -1) == 1 && isBlocked) {
            wake();
        }
    }

    void poll(LogAccount account) {
        if (watcher != null) {
            toPoll.add(account);
        }
    }

    void remove(LogAccount account) {
        synchronized (accounts) {
            accounts.remove(account);
        }
        accountCount.decrementAndGet();
    }

    private void wake() {
        var running = watcher;
        if (running != null) {
            running.lane.wake();
        }
    }

    // ---- On the lane ----

    private void runPass() {
        var running = requireNonNull(watcher);
        var now = running.runtime.now();
        var waiting = takeMeasurements();
        countStored();
        var usage = measureNow();
        renewLimits(now, usage);
        var hasGrown = resizeReserveFile(usage);
        wakeLongLogs(now);
        complete(waiting);
        var isBusy = hasGrown || intake.room() == 0 || (isNearlyFull() && !intake.isIdle());
        running.lane.wakeAt(now + (isBusy ? BUSY_PAUSE_NANOS : IDLE_PAUSE_NANOS));
    }

    private List<CompletableFuture<Void>> takeMeasurements() {
        var taken = new ArrayList<CompletableFuture<Void>>();
        for (var next = measurements.poll(); next != null; next = measurements.poll()) {
            taken.add(next);
        }
        return taken;
    }

    /// The callbacks are the application's, and may block.
    private void complete(List<CompletableFuture<Void>> waiting) {
        if (!waiting.isEmpty()) {
            requireNonNull(watcher)
                    .runtime
                    .callBack(() -> waiting.forEach(measurement -> measurement.complete(null)));
        }
    }

    private void countStored() {
        for (var account = toPoll.poll(); account != null; account = toPoll.poll()) {
            polled.add(account);
        }
        polled.forEach(account -> intake.onStored(account.takeStored()));
        polled.removeIf(LogAccount::endPollingIfStored);
    }

    /// The users come first: what they write meanwhile then counts twice, instead of not at all.
    private synchronized DiskUser.Usage measureNow() {
        var usage = totalUsage();
        var free = measureFree();
        if (free != UNKNOWN || capacityBytes == 0) { // Otherwise this reading has failed.
            capacityBytes = Math.max(capacityBytes, sum(free, usage.bytes()));
            var space = sum(sum(free, usage.bytes()), logBytes.get());
            var reserve = Math.min(RESERVE_PARTS * fileBytes, space / RESERVE_DIVISOR);
            reserveBytes = Math.max(reserveBytes, reserve);
        }
        freeBytes = free;
        if (!isFull && free <= reserveBytes) {
            isFull = true;
            LOG.warn(
                    "the disk is nearly full: {} MiB are free. Free disk space, or delete and"
                            + " compact data, or this member will stop writing",
                    free >> 20);
        } else if (isFull && free > reserveBytes + reserveBytes / 2) {
            isFull = false;
            LOG.info("the disk has space again");
        }
        return usage;
    }

    private DiskUser.Usage totalUsage() {
        var total = new DiskUser.Usage(0, 0, false);
        for (var user : users) {
            var usage = call(user, "DiskUser.usage", DiskUser::usage);
            if (usage != null) {
                total =
                        new DiskUser.Usage(
                                sum(total.bytes(), usage.bytes()),
                                sum(total.unwrittenBytes(), usage.unwrittenBytes()),
                                total.hasGarbage() || usage.hasGarbage());
            }
        }
        return total;
    }

    private CompletableFuture<?> reclaim() {
        var all = new ArrayList<CompletableFuture<?>>();
        for (var user : users) {
            var done = call(user, "DiskUser.reclaim", it -> it.reclaim().toCompletableFuture());
            if (done != null) {
                all.add(done);
            }
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .whenComplete((unused, failure) -> wake());
    }

    /// Null if `user` has failed. It is not called again then.
    private <T> @Nullable T call(DiskUser user, String name, Function<DiskUser, T> method) {
        try {
            return Callbacks.call(name, () -> method.apply(user));
        } catch (RuntimeException failure) {
            users.remove(user);
            LOG.error("{} has failed, so its files are no longer accounted for", name, failure);
            return null;
        }
    }

    private long measureFree() {
        try {
            return sum(disk.freeBytes(), reserveFile.bytes());
        } catch (IOException unreadable) {
            return disk.freeBytes();
        }
    }

    /// Saturates at [#UNKNOWN]. Negative amounts count as none.
    private static long sum(long one, long other) {
        var total = Math.max(0, one) + Math.max(0, other);
        return total < 0 ? UNKNOWN : total;
    }

    /// Returns whether it has grown.
    private boolean resizeReserveFile(DiskUser.Usage usage) {
        if (freeBytes == UNKNOWN) {
            return false;
        }
        var part = reserveBytes / RESERVE_PARTS;
        var isBlocked = blockedLogs.get() > 0;
        try {
            var held = reserveFile.bytes();
            if (isBlocked || isFull) {
                var kept = isBlocked || hasGarbage(usage) ? 0 : part;
                if (held > kept) {
                    reserveFile.shrinkTo(kept);
                }
                return false;
            }
            var heldMax = (RESERVE_PARTS - 1) * part;
            if (held > heldMax && freeBytes - held < part) {
                reserveFile.shrinkTo(heldMax); // The reserve was larger before the restart.
                return false;
            }
            var step = Math.ceilDiv(part, STEPS_PER_PART);
            var freeable = Math.max(usage.bytes(), logBytes.get());
            if (isNearlyFull() || step == 0 || held + step > Math.min(heldMax, freeable)) {
                return false;
            }
            reserveFile.grow(Math.toIntExact(step));
            return true;
        } catch (IOException problem) {
            LOG.debug("could not resize the reserve file, retrying: {}", problem.getMessage());
            return false;
        }
    }

    /// A user can free more than the logs can, so the last part of the reserve waits for it.
    private boolean hasGarbage(DiskUser.Usage usage) {
        return users.isEmpty() ? logBytes.get() > logBytesMax : usage.hasGarbage();
    }

    /// The logs may always take a part of the reserve, or every entry would cause a snapshot.
    private void renewLimits(long now, DiskUser.Usage usage) {
        logBytesMax = Math.max(freeBytes - 2 * reserveBytes, reserveBytes / RESERVE_PARTS);
        var spare = Math.max(0, freeBytes - reserveBytes) - usage.unwrittenBytes();
        intake.renew(
                now,
                spare / DISK_BYTES_PER_BYTE,
                portionBytes(),
                shorteningLogs.get() > 0,
                this::reclaim);
        measureAtBytes =
                intake.takenBytes() + Math.min(intake.room() / 2, fileBytes / STEPS_PER_PART);
    }

    /// The share of an idle group shrinks as the disk fills, and its event loop does not run.
    private void wakeLongLogs(long now) {
        if (logBytes.get() <= logBytesMax || now < wakeLogsAt) {
            return;
        }
        wakeLogsAt = now + IDLE_PAUSE_NANOS;
        List<LogAccount> all;
        synchronized (accounts) {
            all = List.copyOf(accounts);
        }
        all.stream().filter(LogAccount::isLong).forEach(LogAccount::wakeLoop);
    }

    @Override
    public void close() {
        var running = watcher;
        if (running != null && !running.lane.closeWithin(CLOSE_TIMEOUT_NANOS)) {
            LOG.warn("the measurement of free space is still waiting for the disk");
        }
        isClosed = true;
        complete(takeMeasurements());
    }
}
