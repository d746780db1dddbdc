package io.balsa.server.process;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;

import io.balsa.server.service.runtime.ServiceRuntime;

import java.lang.management.ManagementFactory;

/// The CPUs of this machine or container. Thread-safe.
final class ProcessCpus implements ServiceRuntime.Cpus {
    private static final double HIGH = 0.7;
    private static final long SAMPLE_NANOS = MILLISECONDS.toNanos(200);
    private static final long STALE_NANOS = SECONDS.toNanos(5);

    private final int count = Runtime.getRuntime().availableProcessors();

    // Guarded by this.
    private boolean areBusy;
    private long sampledAt = System.nanoTime() - SAMPLE_NANOS;

    @Override
    public int count() {
        return count;
    }

    @Override
    public synchronized boolean areBusy() {
        var now = System.nanoTime();
        if (now - sampledAt >= SAMPLE_NANOS) {
            // A sample is the average since the last one, which hides the start of a burst.
            areBusy = load() > HIGH || now - sampledAt > STALE_NANOS;
            sampledAt = now;
        }
        return areBusy;
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : 0;
    }

    @Override
    public long allocatedBytes() {
        return Threads.BEAN instanceof ThreadMXBean threads
                ? threads.getCurrentThreadAllocatedBytes()
                : 0;
    }

    /// Finding the bean is slow, and should not delay startup.
    private static final class Threads {
        static final Object BEAN = ManagementFactory.getThreadMXBean();
    }
}
