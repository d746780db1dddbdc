package io.balsa.server.service.health;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.log.disk.FileDisk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Checks the data directory's disk by writing one byte durably.
///
/// A full disk counts as healthy, because reads still work and a restart would not free space.
///
/// It writes at most once per second and never concurrently; other callers get the latest result. A
/// hung disk counts as failed.
public final class DiskProbe {
    private static final String FILE = "PROBE";
    private static final long FRESH_NANOS = SECONDS.toNanos(1);
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(2);

    private final Path file;

    // Guarded by this.
    private @Nullable CompletableFuture<Optional<String>> latest;
    private long begun;

    /// @param directory a directory on the disk to check
    public DiskProbe(Path directory) {
        this.file = directory.resolve(FILE);
    }

    /// The problem with the disk, or empty if healthy. Completes within two seconds, never
    /// exceptionally.
    public CompletableFuture<Optional<String>> problem() {
        return current()
                .copy()
                .completeOnTimeout(
                        Optional.of("the disk has not finished a small write for two seconds"),
                        TIMEOUT_NANOS,
                        NANOSECONDS);
    }

    private synchronized CompletableFuture<Optional<String>> current() {
        var now = System.nanoTime();
        if (latest == null || (latest.isDone() && now - begun > FRESH_NANOS)) {
            begun = now;
            latest = CompletableFuture.supplyAsync(this::write, Thread::startVirtualThread);
        }
        return latest;
    }

    private Optional<String> write() {
        try {
            Files.write(file, new byte[] {1}, CREATE, WRITE, DSYNC);
            return Optional.empty();
        } catch (IOException failure) {
            return FileDisk.isFull(failure)
                    ? Optional.empty()
                    : Optional.of("cannot write " + file + ": " + failure);
        }
    }
}
