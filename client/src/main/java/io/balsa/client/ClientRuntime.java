package io.balsa.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.random.RandomGenerator;

/// The clock, threads, network and log of a client. A simulator replaces them to run all
/// non-blocking operations in virtual time; applications need not implement this interface.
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

    /// The network that replaces sockets; null to use sockets.
    default @Nullable Network network() {
        return null;
    }

    /// Connects a client to members.
    @FunctionalInterface
    interface Network {
        /// Opens a channel that applies these interceptors to every call, the last one first.
        ManagedChannel connect(Endpoint member, List<ClientInterceptor> interceptors);
    }
}
