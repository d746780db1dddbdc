package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.internal.ClientRuntime;

import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// The clock, the threads and the log of this process.
public final class DefaultClientRuntime implements ClientRuntime {
    private final SecureRandom random = new SecureRandom();

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void start(Runnable task) {
        WorkerThreads.start(task);
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        CompletableFuture.delayedExecutor(nanos, NANOSECONDS, WorkerThreads::start).execute(task);
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    /// A blocked log must not delay lease renewals. The logger is looked up lazily, so a client
    /// that logs nothing does not initialize logging.
    @Override
    public void log(Level level, String line) {
        start(() -> System.getLogger("io.balsa.client").log(level, line));
    }
}
