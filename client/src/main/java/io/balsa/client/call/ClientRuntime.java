package io.balsa.client.call;

import java.lang.System.Logger.Level;
import java.util.random.RandomGenerator;

/// The clock, the threads and the log of a client. Those of the process, unless a test replaces
/// them: then everything that does not block its caller runs in simulated time.
public interface ClientRuntime {
    /// Nanoseconds since any moment. They never go back.
    long nanoTime();

    /// Runs a task soon, on a thread that may block.
    void start(Runnable task);

    /// Does the same after a time.
    void startAfter(long nanos, Runnable task);

    /// For pauses that differ from those of other clients.
    RandomGenerator random();

    /// Writes a line to the log, without waiting for it.
    void log(Level level, String line);
}
