package io.balsa.base;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// An immutable histogram of durations. Values are accurate to one part in sixteen.
///
/// The buckets are those of an HdrHistogram with one significant digit. That library is not used
/// because it keeps no exact sum, which Prometheus needs for `_sum` and for every average, and
/// because it would be one more dependency of every application that embeds the Raft library. The
/// load generators, which need finer percentiles and no sum, do use it.
public final class Histogram {
    private static final int FINE_BITS = 4;
    private static final int FINE = 1 << FINE_BITS;

    /// The last bucket is for everything above about 18 minutes.
    private static final int BUCKETS = bucketOf((1L << 40) - 1) + 1;

    private final long[] counts;
    private final long count;
    private final long totalNanos;
    private final long maxNanos;

    private Histogram(long[] counts, long totalNanos, long maxNanos) {
        this.counts = counts;
        this.totalNanos = totalNanos;
        this.maxNanos = maxNanos;
        var sum = 0L;
        for (var each : counts) {
            sum += each;
        }
        count = sum;
    }

    /// The number of measurements.
    public long count() {
        return count;
    }

    public long totalNanos() {
        return totalNanos;
    }

    public long maxNanos() {
        return maxNanos;
    }

    /// The measurements that were added after `earlier`, a histogram of the same recorder. The
    /// maximum is that of all.
    public Histogram since(Histogram earlier) {
        var later = counts.clone();
        for (var bucket = 0; bucket < Math.min(later.length, earlier.counts.length); bucket++) {
            later[bucket] -= earlier.counts[bucket];
        }
        return new Histogram(later, totalNanos - earlier.totalNanos, maxNanos);
    }

    /// A percentile (0 to 100) in nanoseconds, at most one sixteenth too large; 0 if nothing was
    /// measured.
    public long nanosAtPercentile(double percentile) {
        var rank = Math.max(1, (long) Math.ceil(count * percentile / 100));
        var seen = 0L;
        for (var bucket = 0; bucket < counts.length; bucket++) {
            seen += counts[bucket];
            if (seen >= rank) {
                return Math.min(maxNanos, highest(bucket));
            }
        }
        return 0;
    }

    /// The number of measurements up to `nanos`. Exact at the end of a bucket, such as a power of
    /// two minus one; otherwise without those in the last, partial bucket.
    public long countAtMost(long nanos) {
        var seen = 0L;
        for (var bucket = 0; bucket < counts.length && end(bucket) <= nanos; bucket++) {
            seen += counts[bucket];
        }
        return seen;
    }

    /// All buckets, from the shortest to the longest times. Counts are cumulative, as in
    /// Prometheus, so the last one contains everything.
    public List<Bucket> buckets() {
        var buckets = new ArrayList<Bucket>(counts.length);
        var seen = 0L;
        for (var bucket = 0; bucket < counts.length; bucket++) {
            seen += counts[bucket];
            buckets.add(new Bucket(end(bucket), seen));
        }
        return List.copyOf(buckets);
    }

    /// A bucket of the histogram.
    ///
    /// @param atMostNanos the longest time in it; [Long#MAX_VALUE] for the last bucket
    /// @param count the number of measurements up to this time, including those in earlier buckets
    public record Bucket(long atMostNanos, long count) {}

    private static long end(int bucket) {
        return bucket == BUCKETS - 1 ? Long.MAX_VALUE : highest(bucket);
    }

    private static int bucketOf(long nanos) {
        if (nanos < FINE) {
            return (int) Math.max(0, nanos);
        }
        var shift = 63 - Long.numberOfLeadingZeros(nanos) - FINE_BITS;
        return ((shift + 1) << FINE_BITS) + (int) (nanos >>> shift) - FINE;
    }

    private static long highest(int bucket) {
        if (bucket < FINE) {
            return bucket;
        }
        var shift = (bucket >>> FINE_BITS) - 1;
        return ((long) (FINE + (bucket & (FINE - 1)) + 1) << shift) - 1;
    }

    @Override
    public String toString() {
        return "%,d samples, p50 %,d ns, p99 %,d ns, max %,d ns"
                .formatted(count, nanosAtPercentile(50), nanosAtPercentile(99), maxNanos);
    }

    /// Records measurements on one lane. Any thread may read them, under the same lock, which is
    /// rarely contended.
    public static final class Recorder {
        /// Grows to the highest bucket in use, since most recorders of a host are never used.
        private long[] counts = new long[0];

        private long totalNanos;
        private long maxNanos;

        /// Records `times` measurements of `nanos` each.
        public synchronized void record(long nanos, long times) {
            var bucket = Math.min(BUCKETS - 1, bucketOf(nanos));
            if (bucket >= counts.length) {
                counts = Arrays.copyOf(counts, bucket + 1);
            }
            counts[bucket] += times;
            totalNanos += Math.max(0, nanos) * times;
            maxNanos = Math.max(maxNanos, nanos);
        }

        public synchronized Histogram histogram() {
            return new Histogram(Arrays.copyOf(counts, BUCKETS), totalNanos, maxNanos);
        }
    }
}
