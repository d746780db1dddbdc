package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Checks the data directory's disk by writing one byte durably.
///
/// A full, slow or hung disk is no problem, because the member may still serve, and a restart would
/// not help.
///
/// It writes at most once per second and never concurrently; other callers get the latest result.
public final class DiskProbe {

    private static final long FRESH_NANOS = SECONDS.toNanos(1);
    private static final long TIMEOUT_NANOS = MILLISECONDS.toNanos(250);

    private final Target file;
    private final ServiceRuntime runtime;

    // Guarded by this.
    private @Nullable CompletableFuture<Optional<String>> latest;
    private long begun;

    /// A file on the disk to check.
    @FunctionalInterface
    public interface Target {
        /// Writes one byte durably.
        ///
        /// @throws DiskFullException if there is no space
        void write() throws IOException;
    }

    public DiskProbe(Target file, ServiceRuntime runtime) {
        this.file = file;
        this.runtime = runtime;
    }

    /// Why the disk cannot be written, or empty. Completes promptly, never exceptionally.
    public CompletableFuture<Optional<String>> problem() {
        return runtime.scheduler()
                .completeOnTimeout(current().copy(), Optional.empty(), TIMEOUT_NANOS);
    }

    /// Whether the latest write has been waiting for the disk for a while.
    public synchronized boolean isWaiting() {
        return latest != null
                && !latest.isDone()
                && runtime.scheduler().nanoTime() - begun > TIMEOUT_NANOS;
    }

    private synchronized CompletableFuture<Optional<String>> current() {
        var now = runtime.scheduler().nanoTime();
        if (latest == null || (latest.isDone() && now - begun > FRESH_NANOS)) {
            begun = now;
            latest = CompletableFuture.supplyAsync(this::write, runtime.background());
        }
        return latest;
    }

    private Optional<String> write() {
        try {
            file.write();
            return Optional.empty();
        } catch (DiskFullException _) {
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("cannot write " + file + ": " + failure);
        }
    }
}
