package io.balsa.server.service.upkeep;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the free space of the disk. A member that cannot append to its revision files must stop,
/// so the disk counts as full while there is still room for deletes, compactions and cleaning.
public final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private static final int RESERVED_FILES = 4;

    /// A small disk reserves at most this fraction.
    private static final int RESERVE_DIVISOR = 8;

    private final Upkeep files;

    private volatile long capacityBytes;
    private volatile long freeBytes;
    private volatile boolean isFull;

    DiskSpace(Upkeep files) {
        this.files = files;
        this.capacityBytes = measureCapacity(files);
        this.freeBytes = files.freeBytes();
    }

    /// The free space plus the size of the revision files. Blocks on the disk.
    public static long measureCapacity(Upkeep files) {
        return sum(files.freeBytes(), files.statistics().bytes());
    }

    private static long sum(long freeBytes, long usedBytes) {
        return Math.min(freeBytes, Long.MAX_VALUE - usedBytes) + usedBytes;
    }

    void measure(Statistics statistics) {
        var free = files.freeBytes();
        freeBytes = free;
        capacityBytes = Math.max(capacityBytes, sum(free, statistics.bytes()));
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
