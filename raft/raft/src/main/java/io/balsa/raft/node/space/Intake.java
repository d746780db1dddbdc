package io.balsa.raft.node.space;

import static io.balsa.base.check.Check.check;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Limits the entries that the members on a disk take to what it has room for.
///
/// A follower that catches up gets the log without the pauses in which its leader freed space. It
/// could fill its disk before it has freed any, and freeing needs space too. So the reserve is
/// handed out in small portions.
///
/// All amounts are totals of payload since the start. An entry is first *taken*, then *stored* (it
/// is durable and applied, so a measurement includes it), and then *settled* (whatever it has made
/// obsolete is freed). Members take entries while `takenBytes < allowedBytes`, which is the larger
/// of `storedBytes` plus the spare room, and `settledBytes` plus one portion.
///
/// [#room] and [#take] are thread-safe. The rest is confined to the lane of the [SharedDisk].
final class Intake {
    /// Freeing space may need later entries, such as a delete. So no portion is awaited for longer.
    static final long WAIT_NANOS_MAX = SECONDS.toNanos(5);

    private final AtomicLong takenBytes = new AtomicLong();
    private volatile long allowedBytes = Long.MAX_VALUE;
    private long storedBytes;
    private long settledBytes;

    /// When this completes, the first `reclaimingBytes` are settled.
    private CompletableFuture<?> reclaiming = completedFuture(null);

    private long reclaimingBytes;

    /// When there last was room.
    private long openAt;

    /// How much may be taken now. The last entries may exceed it, so that any size passes.
    long room() {
        return Math.max(0, allowedBytes - takenBytes.get());
    }

    /// Returns the new total.
    long take(long bytes) {
        return takenBytes.addAndGet(bytes);
    }

    long takenBytes() {
        return takenBytes.get();
    }

    /// Call it before the space is measured, so that the measurement includes these bytes.
    void onStored(long bytes) {
        storedBytes += bytes;
        check(storedBytes <= takenBytes.get(), "only what was taken is stored");
    }

    /// Whether all that was taken is settled, and there is room for more.
    boolean isIdle() {
        return settledBytes == takenBytes.get() && room() > 0;
    }

    /// Sets the allowance after a measurement.
    ///
    /// @param spareBytes the payload that fits without the reserve; may be negative
    /// @param isShortening whether a snapshot is about to free a log
    /// @param reclaim starts to free what the stored entries have made obsolete
    void renew(
            long now,
            long spareBytes,
            long portionBytes,
            boolean isShortening,
            Supplier<CompletableFuture<?>> reclaim) {
        var taken = takenBytes.get();
        if (spareBytes >= portionBytes) {
            settledBytes = Math.max(settledBytes, storedBytes);
        } else if (reclaiming.isDone() && !isShortening) {
            settledBytes = Math.max(settledBytes, reclaimingBytes);
            if (settledBytes < storedBytes) {
                reclaimingBytes = storedBytes;
                reclaiming = reclaim.get();
            }
        }
        if (taken < allowedBytes) {
            openAt = now;
        } else if (now - openAt >= WAIT_NANOS_MAX) {
            settledBytes = taken;
        }
        allowedBytes = Math.max(storedBytes + spareBytes, settledBytes + portionBytes);
        if (taken < allowedBytes) {
            openAt = now;
        }
    }
}
