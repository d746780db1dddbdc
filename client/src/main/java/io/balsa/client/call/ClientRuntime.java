package io.balsa.client.call;

import java.lang.System.Logger.Level;
import java.util.random.RandomGenerator;

/// The clock, threads and log of a client. Tests replace them to run all non-blocking operations in
/// simulated time.
public interface ClientRuntime {
    /// Monotonic time in nanoseconds, from an arbitrary origin.
    long nanoTime();

    /// Runs a task soon, on a thread that may block.
    void start(Runnable task);

    /// Runs a task after a delay, on a thread that may block.
    void startAfter(long nanos, Runnable task);

    /// The source of backoff jitter.
    RandomGenerator random();

    /// Logs a line asynchronously.
    void log(Level level, String line);
}
