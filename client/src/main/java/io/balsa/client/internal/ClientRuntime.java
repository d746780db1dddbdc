package io.balsa.client.internal;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.Endpoint;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The clock, threads, randomness and log of a client. A simulator replaces them to run all
/// non-blocking operations in virtual time.
public interface ClientRuntime {
    /// Monotonic time in nanoseconds, from an arbitrary origin.
    long nanoTime();

    /// Runs a task on the control thread, on which the safety of locks depends. The task must not
    /// block or run user code, so it must not complete a future that users can see either.
    void control(Runnable task);

    /// Like [#control], after a delay.
    void controlAfter(long nanos, Runnable task);

    /// Runs a task on a worker thread, without waiting for any other task. It may block.
    void start(Runnable task);

    /// Like [#start], after a delay.
    void startAfter(long nanos, Runnable task);

    /// Begins an operation for the application. The operation must not block, but may take locks
    /// that the client's own threads need. It runs in place, unless this thread may starve.
    default <T> CompletableFuture<T> enter(Supplier<CompletableFuture<T>> operation) {
        return operation.get();
    }

    /// The source of backoff jitter and of session and instance ids, which must not repeat.
    RandomGenerator random();

    /// This process, as `PID@HOST`, for operators who look at a lock. Empty if it has no name.
    default String processName() {
        return "";
    }

    /// Logs a line asynchronously.
    void log(Level level, String line, @Nullable Throwable failure);

    /// Logs a line without a stack trace.
    default void log(Level level, String line) {
        log(level, line, null);
    }

    /// Called when the client is closed. Its threads may end, but later tasks must still run.
    default void close() {}

    /// A gRPC deadline on this runtime's clock.
    default Deadline deadlineAfter(long nanos) {
        return Deadline.after(nanos, NANOSECONDS);
    }

    /// Replaces a client's sockets: the members run in this process, embedded or simulated.
    ///
    /// @param reachesAllMembers false if every channel leads to the same member, which then
    ///   forwards requests to its peers
    record InProcessTransport(Connector connector, boolean reachesAllMembers) {
        /// Opens channels to members in this process.
        @FunctionalInterface
        public interface Connector {
            /// Opens a channel that does not retry calls.
            ///
            /// @param interceptors to be applied to every call, the last one first
            /// @param callbacks the client's threads, on which the listeners of calls may block
            ManagedChannel connect(
                    Endpoint member, List<ClientInterceptor> interceptors, Executor callbacks);
        }
    }
}
