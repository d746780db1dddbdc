package io.balsa.client.internal;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Deadline;

import java.lang.System.Logger.Level;
import java.util.random.RandomGenerator;

/// The clock, threads, randomness and log of a client. A simulator replaces them to run all
/// non-blocking operations in virtual time.
public interface ClientRuntime {
    /// Monotonic time in nanoseconds, from an arbitrary origin.
    long nanoTime();

    /// Runs a task soon, on a thread that may block.
    void start(Runnable task);

    /// Runs a task after a delay, on a thread that may block.
    void startAfter(long nanos, Runnable task);

    /// The source of backoff jitter and of session and instance ids, which must not repeat.
    RandomGenerator random();

    /// Logs a line asynchronously.
    void log(Level level, String line);

    /// A gRPC deadline on this runtime's clock.
    default Deadline deadlineAfter(long nanos) {
        return Deadline.after(nanos, NANOSECONDS);
    }
}
