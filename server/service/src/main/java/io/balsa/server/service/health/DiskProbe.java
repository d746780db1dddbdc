package io.balsa.server.service.health;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.service.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Checks the data directory's disk by writing one byte durably.
///
/// A full disk counts as healthy, because reads still work and a restart would not free space.
///
/// It writes at most once per second and never concurrently; other callers get the latest result. A
/// hung disk counts as failed.
public final class DiskProbe {

    private static final long FRESH_NANOS = SECONDS.toNanos(1);
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(2);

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

    /// The problem with the disk, or empty if healthy. Completes within two seconds, never
    /// exceptionally.
    public CompletableFuture<Optional<String>> problem() {
        return runtime.scheduler()
                .completeOnTimeout(
                        current().copy(),
                        Optional.of("the disk has not finished a small write for two seconds"),
                        TIMEOUT_NANOS);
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
