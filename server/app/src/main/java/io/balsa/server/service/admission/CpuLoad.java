package io.balsa.server.service.admission;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;

import java.lang.management.ManagementFactory;

/// Detects whether the CPUs of this machine or container are nearly saturated, by any process.
/// Thread-safe.
final class CpuLoad {
    private static final double HIGH = 0.7;
    private static final long SAMPLE_NANOS = MILLISECONDS.toNanos(200);

    private static final long STALE_NANOS = SECONDS.toNanos(5);

    // Guarded by this.
    private boolean isHigh;
    private long sampledAt = System.nanoTime() - SAMPLE_NANOS;

    /// May read an operating system file, so do not call it on an event loop.
    synchronized boolean isHigh(long now) {
        if (now - sampledAt >= SAMPLE_NANOS) {
            // A sample is the average since the last one, which hides the start of a burst.
            isHigh = sample() > HIGH || now - sampledAt > STALE_NANOS;
            sampledAt = now;
        }
        return isHigh;
    }

    private static double sample() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : 0;
    }
}
