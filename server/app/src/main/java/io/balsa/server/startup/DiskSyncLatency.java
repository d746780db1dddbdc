package io.balsa.server.startup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.log.disk.Disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;

/// How long small durable writes take on a disk. Measured with a few writes, made as the log makes
/// them.
///
/// @param writes the number of measured writes
/// @param medianNanos the time that half of them did not exceed
/// @param p99Nanos the time that 99 % of them did not exceed
record DiskSyncLatency(int writes, long medianNanos, long p99Nanos) {
    private static final String FILE = "probe";
    private static final int WRITE_BYTES = 4 << 10;
    private static final int WRITES_MAX = 50;
    private static final int WRITES_MIN = 5;

    /// Stops after this time. A fast disk is finished earlier, and a slow one is recognised by
    /// then.
    private static final long NANOS_ENOUGH = MILLISECONDS.toNanos(100);

    /// If a disk sometimes takes longer than this part of an election timeout, it will cause
    /// elections under load.
    private static final int PARTS_OF_ELECTION = 10;

    /// Writes to `disk`, and leaves nothing behind.
    static DiskSyncLatency of(Disk disk, LongSupplier nanoClock) throws IOException {
        var nanos = new long[WRITES_MAX];
        var writes = 0;
        var start = nanoClock.getAsLong();
        try (var file = disk.create(FILE, WRITE_BYTES)) {
            var bytes = ByteBuffer.allocateDirect(WRITE_BYTES);
            var before = nanoClock.getAsLong();
            while (writes < WRITES_MAX && (writes < WRITES_MIN || before - start < NANOS_ENOUGH)) {
                file.write(0, bytes.clear());
                var after = nanoClock.getAsLong();
                nanos[writes++] = after - before;
                before = after;
            }
        } finally {
            disk.delete(FILE);
        }
        Arrays.sort(nanos, 0, writes);
        var p99 = nanos[(int) Math.ceil(writes * 0.99) - 1];
        return new DiskSyncLatency(writes, nanos[writes / 2], p99);
    }

    /// So slow that voters would replace a leader that waits for its disk. One slow write does not
    /// show that: the machine may have paused.
    boolean isTooSlowFor(long electionNanos) {
        return medianNanos > electionNanos;
    }

    /// A warning about such a disk; null if it is fast enough.
    ///
    /// @param electionNanos the shortest election timeout
    @Nullable String concern(long electionNanos) {
        if (p99Nanos <= electionNanos / PARTS_OF_ELECTION) {
            return null;
        }
        return ("a write to it took %,d ms to be durable (the 99th percentile of %d), %s of"
                        + " raft.election_timeout_ms, %d: use a faster disk, or raise that to %d or"
                        + " more on all members")
                .formatted(
                        millis(p99Nanos),
                        writes,
                        p99Nanos > electionNanos ? "more than all" : "more than a tenth",
                        millis(electionNanos),
                        PARTS_OF_ELECTION * Math.max(1, millis(p99Nanos)));
    }

    private static long millis(long nanos) {
        return NANOSECONDS.toMillis(nanos);
    }
}
