package io.balsa.server.service.upkeep;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/// Verifies all revision files once per interval, so that damage to cold values is found while
/// other members still have good copies. The first pass begins soon after the start, because a
/// member may never run for a whole interval.
final class ScrubSchedule {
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
