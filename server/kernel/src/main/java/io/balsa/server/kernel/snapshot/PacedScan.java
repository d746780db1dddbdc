package io.balsa.server.kernel.snapshot;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/// Paces a background thread that reads the whole store, and logs its progress. The thread works
/// and pauses in equal slices, so it takes about half of a CPU, and of the disk's time.
public final class PacedScan implements Progress {
    private static final Logger LOG = LoggerFactory.getLogger(PacedScan.class);
    private static final long SLICE_NANOS = MILLISECONDS.toNanos(10);
    private static final long LOG_INTERVAL_NANOS = SECONDS.toNanos(30);

    private final String name;
    private final ServiceRuntime runtime;
    private final BooleanSupplier isCancelled;
    private long sliceStartNanos;
    private long loggedNanos;

    /// @param name of the work, for the log
    public PacedScan(String name, ServiceRuntime runtime, BooleanSupplier isCancelled) {
        this.name = name;
        this.runtime = runtime;
        this.isCancelled = isCancelled;
        this.sliceStartNanos = runtime.scheduler().nanoTime();
        this.loggedNanos = sliceStartNanos;
    }

    /// @throws CompletionException if the request was cancelled
    @Override
    public void report(String step, double part) {
        var scheduler = runtime.scheduler();
        var now = scheduler.nanoTime();
        if (now - sliceStartNanos < SLICE_NANOS) {
            return;
        }
        if (isCancelled.getAsBoolean()) {
            throw new CompletionException(RequestFailure.cancelled());
        }
        if (now - loggedNanos >= LOG_INTERVAL_NANOS) {
            loggedNanos = now;
            LOG.info("{} {}: {}%", step, name, (int) (100 * part));
        }
        runtime.await(scheduler.completeOnTimeout(new CompletableFuture<>(), true, SLICE_NANOS));
        sliceStartNanos = scheduler.nanoTime();
    }
}
