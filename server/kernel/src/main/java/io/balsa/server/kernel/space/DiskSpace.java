package io.balsa.server.kernel.space;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Reserve;
import io.balsa.kv.store.files.Upkeep.Statistics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/// Watches the free space of the disk. A member that cannot append to its revision files must stop,
/// so the disk counts as full while there is still room for deletes, compactions and cleaning.
///
/// Other programs could take that room, so most of it is held in the [Reserve] file: enough for a
/// log segment, a checkpoint and the output of cleaning. The file counts as free space. It grows in
/// small steps while there is plenty, and never beyond the revision files, which are all that it
/// could help to free. When the disk counts as full, it shrinks to one of its parts. That part is
/// kept until it is needed, because whatever has filled the disk may still be writing.
public final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private static final int RESERVED_FILES = 4;

    /// A small disk reserves at most this fraction.
    private static final int RESERVE_DIVISOR = 8;

    /// The file holds all parts of the reserve but one.
    private static final int HELD_FILES = RESERVED_FILES - 1;

    /// 4 MiB by default. Larger fsyncs would delay those of the Raft log.
    private static final int STEPS_PER_FILE = 16;

    private final Upkeep files;

    private volatile long capacityBytes;
    private volatile long freeBytes;
    private volatile boolean isFull;

    DiskSpace(Upkeep files) {
        this.files = files;
        this.capacityBytes = measureCapacity(files);
        this.freeBytes = measureFree(files);
    }

    /// The free space plus the size of the revision files. Blocks on the disk.
    public static long measureCapacity(Upkeep files) {
        return sum(measureFree(files), files.statistics().bytes());
    }

    private static long measureFree(Upkeep files) {
        try {
            return sum(files.freeBytes(), files.reserve().bytes());
        } catch (IOException _) {
            return files.freeBytes();
        }
    }

    private static long sum(long freeBytes, long usedBytes) {
        return Math.min(freeBytes, Long.MAX_VALUE - usedBytes) + usedBytes;
    }

    void measure(Statistics statistics) {
        var free = measureFree(files);
        freeBytes = free;
        if (free != Long.MAX_VALUE) { // Otherwise this reading has failed.
            capacityBytes = Math.max(capacityBytes, sum(free, statistics.bytes()));
        }
        var reserve = reserveBytes();
        if (!isFull && free <= reserve) {
            isFull = true;
            LOG.warn(
                    "the disk is nearly full: {} MiB are free. Compact the history or free disk"
                            + " space, or this member will stop",
                    free >> 20);
        } else if (isFull && free > reserve + reserve / 2) {
            isFull = false;
            LOG.info("the disk has space again: {} MiB are free", free >> 20);
        }
    }

    /// Grows or shrinks the reserve file. Returns whether it has grown.
    ///
    /// @param isLogFull whether the Raft log lacks space
    /// @param canFreeSpace whether a compaction waits for its checkpoint or for cleaning
    boolean adjustReserve(Statistics statistics, boolean isLogFull, boolean canFreeSpace) {
        if (freeBytes == Long.MAX_VALUE) {
            return false; // The free space is unknown, so the disk never counts as full.
        }
        var reserve = files.reserve();
        var part = reserveBytes() / RESERVED_FILES;
        try {
            var held = reserve.bytes();
            if (isLogFull || isFull) {
                var kept = isLogFull || canFreeSpace ? 0 : part;
                if (held > kept) {
                    reserve.shrinkTo(kept);
                }
                return false;
            }
            var step = Math.ceilDiv(part, STEPS_PER_FILE);
            if (isNearlyFull()
                    || step == 0
                    || held + step > Math.min(HELD_FILES * part, statistics.bytes())) {
                return false;
            }
            reserve.grow(Math.toIntExact(step));
            return true;
        } catch (IOException problem) {
            LOG.debug("could not resize the reserve file, retrying: {}", problem.getMessage());
            return false;
        }
    }

    /// Whether `spareBytes` and the reserve would be left if `bytes` replaced all revision files.
    boolean couldHold(long bytes, long spareBytes) {
        try {
            return bytes != Long.MAX_VALUE
                    && bytes + spareBytes + reserveBytes()
                            < sum(files.freeBytes(), files.directoryBytes());
        } catch (IOException _) {
            return false;
        }
    }

    long reserveBytes() {
        return Math.min(RESERVED_FILES * files.fileBytes(), capacityBytes / RESERVE_DIVISOR);
    }

    /// Whether at most twice the reserve is left. Thread-safe.
    public boolean isNearlyFull() {
        return freeBytes <= 2 * reserveBytes();
    }

    /// The most space that the revision files could have had since the start. Thread-safe.
    public long capacityBytes() {
        return capacityBytes;
    }

    /// Thread-safe.
    public long freeBytes() {
        return freeBytes;
    }

    /// Whether only the reserve is left. Thread-safe.
    public boolean isFull() {
        return isFull;
    }
}
