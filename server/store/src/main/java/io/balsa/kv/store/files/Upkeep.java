package io.balsa.kv.store.files;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.Histogram;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The background work on the revision files, in steps that the caller paces. Each step blocks on
/// the disk, but none delays a command. Call the steps from one thread; [#statistics] is
/// thread-safe and does not block.
public final class Upkeep implements Closeable {
    /// Slow readers may hold as much disk space as remains free, and at least this.
    private static final long PINNED_BYTES_MIN = 256 << 20;

    private final RevisionFiles files;
    private final ValueCache cache;
    private final long pinnedBytesMin;
    private final Cleaner cleaner;
    private final FileTransfer transfer;
    private final Histogram.Recorder syncs = new Histogram.Recorder();
    private volatile @Nullable LongSupplier clock;
    private final AtomicReference<@Nullable Survey> survey = new AtomicReference<>();

    // The next block to scrub.
    private @Nullable RevisionFile scrubbed;
    private @Nullable BlockTable scrubbedTable;
    private int scrubbedBlock;
    private final AtomicLong scrubbedBytes = new AtomicLong();

    /// A durable checkpoint that cleaning has not been planned for.
    private record Survey(Checkpoint checkpoint, Consumer<Consumer<KeyValue>> survivors) {}

    /// The state of the files and the cache.
    ///
    /// @param bytes the size of the files in use
    /// @param unsyncedBytes of these, the bytes that [#sync] would make durable
    /// @param deadBytes of these, the bytes that [#clean] is going to free
    /// @param pinnedBytes the size of deleted files that readers still hold open
    /// @param cleanedBytes the total that cleaning has written
    /// @param scrubbedBytes the total that scrubbing has verified
    /// @param damaged the names of the files that have a bad block, or are missing
    /// @param checkpoint the latest durable one. Cleaning does not go beyond its compaction
    public record Statistics(
            int files,
            long bytes,
            long unsyncedBytes,
            long deadBytes,
            long pinnedBytes,
            int pins,
            long cleanedBytes,
            long scrubbedBytes,
            List<String> damaged,
            Checkpoint checkpoint,
            long cacheBytes,
            long cacheMisses) {}

    public Upkeep(RevisionFiles files, ValueCache cache) {
        this(files, cache, PINNED_BYTES_MIN);
    }

    Upkeep(RevisionFiles files, ValueCache cache, long pinnedBytesMin) {
        this.pinnedBytesMin = pinnedBytesMin;
        this.files = files;
        this.cache = cache;
        this.cleaner = new Cleaner(files);
        this.transfer = new FileTransfer(files);
    }

    /// Keeps the files of a stopped member that has lost its checkpoint, as if they had been
    /// received. A start from an older one would delete those that are cleaned further. It reads
    /// them all, and keeps the damaged ones for repairs only.
    public static void keepWithoutCheckpoint(Disk disk) throws IOException {
        for (var name : FileName.list(disk, FileName.FINISHED)) {
            Recovery.keepForLaterCheckpoint(disk, name);
        }
        keepBeyond(Checkpoint.NONE, disk);
    }

    /// Keeps the files that the start of a member would cut back to the checkpoint, although it has
    /// no log to replay them. They serve the repairs of all members, its own too, and are deleted
    /// once a later checkpoint covers them and no file is damaged, or to make room for the files of
    /// a snapshot. Needs no disk space.
    public static void keepBeyond(Checkpoint checkpoint, Disk disk) throws IOException {
        Recovery.keepBeyond(checkpoint, disk);
    }

    /// The size at which a file is finished.
    public long fileBytes() {
        return files.fileBytes;
    }

    /// See [io.balsa.base.Disk#freeBytes].
    public long freeBytes() {
        return files.disk.freeBytes();
    }

    /// The size of all files in the directory, including those that are not in use, but without the
    /// reserve, which counts as free.
    public long directoryBytes() throws IOException {
        synchronized (files.directoryLock) {
            var bytes = 0L;
            for (var name : files.disk.list()) {
                try (var file = files.disk.open(name)) {
                    bytes += name.equals(DiskSpace.RESERVE_FILE) ? 0 : file.size();
                }
            }
            return bytes;
        }
    }

    /// The directory of the files.
    public Disk disk() {
        return files.disk;
    }

    /// The files, for transfers between members.
    public StateFiles transfers() {
        return transfer;
    }

    /// Says whether this member lacks space, while a quorum of others has applied more, and has
    /// files that are intact and would fit. A transfer may then delete files before they are
    /// replaced. Thread-safe.
    public void setLeftBehind(boolean isLeftBehind) {
        transfer.isLeftBehind = isLeftBehind;
    }

    /// Called on any thread once a checkpoint is durable or has been restored.
    ///
    /// @param survivors its key-values at its compacted revision
    public void onCheckpoint(
            Checkpoint checkpoint, LostChanges lost, Consumer<Consumer<KeyValue>> survivors) {
        files.onStored(checkpoint, lost);
        if (checkpoint.compactedRevision() > Checkpoint.FIRST_CHANGE) {
            survey.set(new Survey(checkpoint, survivors));
        }
    }

    /// From now on, applying a command waits for the disk only if `bytesMax` are not written yet.
    ///
    /// @param requestWrite makes the caller call [#write] soon. It must not block
    public void writeBehind(long bytesMax, Runnable requestWrite) {
        files.writeBehind(bytesMax, requestWrite);
    }

    /// The size of the revisions that are only in memory. Thread-safe.
    public long unwrittenBytes() {
        return files.bufferedBytes();
    }

    /// Tells from now on whether any read of values or changes that has begun since the last call
    /// is still in progress. It does not block.
    public BooleanSupplier pendingReads() {
        return files.pendingReads();
    }

    /// Writes the latest revisions, without an fsync.
    public void write() throws IOException {
        files.write();
    }

    /// Makes all revisions durable, and finishes full files. A checkpoint does this too, but many
    /// small fsyncs delay the Raft log less than a large one.
    public void sync() throws IOException {
        var timer = clock;
        var start = timer == null ? 0 : timer.getAsLong();
        files.sync();
        if (timer != null) {
            syncs.record(timer.getAsLong() - start, 1);
        }
    }

    /// Measures [#sync] from now on. Thread-safe.
    ///
    /// @param nanos monotonic time
    public void timeSyncsWith(LongSupplier nanos) {
        clock = nanos;
    }

    /// How long [#sync] took. Thread-safe.
    public Histogram syncs() {
        return syncs.histogram();
    }

    /// Frees disk space: drops about `bytesMax` dead bytes from the files, and reads at most three
    /// times that. Returns false if nothing was left to do, or nothing fits on the disk.
    ///
    /// @throws IOException if the disk is full, or a file is damaged. Nothing is lost: the next
    ///   call tries again or, after damage, the next checkpoint
    public boolean clean(long bytesMax) throws IOException {
        var isMuchPinned = files.pins.retiredBytes() > pinnedBytesMin;
        files.pins.reclaim(isMuchPinned ? Math.max(pinnedBytesMin, freeBytes()) : Long.MAX_VALUE);
        var next = survey.getAndSet(null);
        if (next != null) {
            try (var _ = files.pin()) {
                cleaner.plan(next.checkpoint, next.survivors);
            }
        }
        synchronized (files.directoryLock) {
            transfer.deleteUnnecessary();
            return cleaner.clean(bytesMax);
        }
    }

    /// Verifies the next `bytesMax` bytes or so. Returns false when a pass over all files is
    /// complete; the next call starts another.
    ///
    /// @throws IOException if it has found a damaged file. The next call continues after it
    public boolean scrub(long bytesMax) throws IOException {
        try (var _ = files.pin()) {
            for (var end = scrubbedBytes.get() + bytesMax; scrubbedBytes.get() < end; ) {
                var file = scrubbed;
                var table = scrubbedTable;
                scrubbedTable = null;
                if (file != null
                        && table != null
                        && scrubbedBlock < table.blocks()
                        && files.list().contains(file)) {
                    scrubbedBytes.addAndGet(file.verifiedBlock(table, scrubbedBlock++).size());
                    scrubbedTable = table;
                } else if (!scrubNextFile()) {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean scrubNextFile() throws IOException {
        var after = scrubbed == null ? 0 : scrubbed.name().first();
        scrubbed =
                files.list().stream()
                        .filter(file -> file.name().first() > after && !file.isDamaged())
                        .findFirst()
                        .orElse(null);
        scrubbedBlock = 0;
        scrubbedTable = scrubbed == null ? null : scrubbed.readTable();
        return scrubbed != null;
    }

    /// Reads the damaged files again, because read errors may have passed. Returns the names of
    /// those that are still damaged.
    public List<String> recheck() {
        try (var _ = files.pin()) {
            transfer.damaged().forEach(RevisionFile::recheck);
        }
        return statistics().damaged();
    }

    /// Begins an attempt to repair a damaged file. Null if it is no longer in use.
    ///
    /// @param others in the order in which to try them
    public @Nullable Rebuild rebuild(String name, List<OtherFiles> others) throws IOException {
        for (var file : transfer.damaged()) {
            if (file.name().toString().equals(name)) {
                if (!file.isFinished()) {
                    files.endTail();
                    files.sync();
                }
                return new Rebuild(files, file, others);
            }
        }
        return null;
    }

    /// Repairs all files of a store that has just been restored, and whose member is not running.
    /// What is in none of `others` is lost from then on.
    ///
    /// @param others [directories][OtherFiles#on], including its own: a read error ends the use of
    ///   the damaged file itself, whereas they retry, and go on behind an unreadable page
    public void salvage(List<OtherFiles> others) throws IOException {
        files.list().forEach(RevisionFile::recheck);
        for (var damaged = transfer.damaged(); !damaged.isEmpty(); damaged = transfer.damaged()) {
            try (var rebuild =
                    requireNonNull(rebuild(damaged.getFirst().name().toString(), others))) {
                var unreadable = requireNonNull(rebuild.advance(Long.MAX_VALUE / 2)).unreadable();
                files.setLost(files.lost().with(unreadable));
                files.onStored(files.checkpoint(), files.lost());
            }
        }
    }

    /// The changes that the log has declared lost. Thread-safe.
    public LostChanges lost() {
        return files.lost();
    }

    /// Revokes all other declarations, in a salvaged store that applies no more commands.
    public void setLost(LostChanges unreadable) {
        files.setLost(unreadable);
    }

    /// Whether a file is known to be damaged or missing. Thread-safe.
    public boolean isDamaged() {
        return files.isDamaged();
    }

    public Statistics statistics() {
        var all = files.list();
        return new Statistics(
                all.size(),
                all.stream().mapToLong(RevisionFile::bytes).sum(),
                all.stream().mapToLong(RevisionFile::unsyncedBytes).sum(),
                cleaner.pendingBytes(),
                files.pins.retiredBytes(),
                files.pins.count(),
                cleaner.writtenBytes(),
                scrubbedBytes.get(),
                transfer.damaged().stream().map(file -> file.name().toString()).toList(),
                files.checkpoint(),
                cache.bytes(),
                cache.misses());
    }

    /// Abandons the cleaning in progress.
    @Override
    public void close() throws IOException {
        synchronized (files.directoryLock) {
            cleaner.close();
        }
    }
}
