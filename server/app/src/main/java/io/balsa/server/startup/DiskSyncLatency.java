package io.balsa.server.startup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.log.disk.Disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;

/// The latency of small synchronous writes, sampled by writing the way the Raft log does.
///
/// @param writes the number of samples
/// @param medianNanos the median latency
/// @param p99Nanos the 99th percentile latency
record DiskSyncLatency(int writes, long medianNanos, long p99Nanos) {
    private static final String FILE = "probe";
    private static final int WRITE_BYTES = 4 << 10;
    private static final int WRITES_MAX = 50;
    private static final int WRITES_MIN = 5;

    /// The sampling time. A fast disk finishes earlier, and a slow one is evident by then.
    private static final long SAMPLING_NANOS = MILLISECONDS.toNanos(100);

    /// A disk whose p99 latency exceeds this fraction of the election timeout causes elections
    /// under load.
    private static final int PARTS_OF_ELECTION = 10;

    /// Measures `disk`, and deletes the probe file.
    static DiskSyncLatency of(Disk disk, LongSupplier nanoClock) throws IOException {
        var nanos = new long[WRITES_MAX];
        var writes = 0;
        var start = nanoClock.getAsLong();
        try (var file = disk.create(FILE, WRITE_BYTES)) {
            var bytes = ByteBuffer.allocateDirect(WRITE_BYTES);
            var before = nanoClock.getAsLong();
            while (writes < WRITES_MAX
                    && (writes < WRITES_MIN || before - start < SAMPLING_NANOS)) {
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

    /// Whether voters would replace a leader during a typical fsync. Uses the median, because a
    /// single slow write may be a machine pause.
    boolean isTooSlowFor(long electionNanos) {
        return medianNanos > electionNanos;
    }

    /// A warning about a slow disk; null if it is fast enough.
    ///
    /// @param electionNanos the minimum election timeout
    @Nullable String warning(long electionNanos) {
        if (p99Nanos <= electionNanos / PARTS_OF_ELECTION) {
            return null;
        }
        return ("p99 fsync latency is %,d ms over %d writes, %s of"
                        + " raft.election_timeout_ms (%d): use a faster disk, or raise the"
                        + " timeout to at least %d on all members")
                .formatted(
                        millis(p99Nanos),
                        writes,
                        p99Nanos > electionNanos ? "more than 100%" : "more than 10%",
                        millis(electionNanos),
                        PARTS_OF_ELECTION * (millis(p99Nanos - 1) + 1));
    }

    private static long millis(long nanos) {
        return NANOSECONDS.toMillis(nanos);
    }
}
