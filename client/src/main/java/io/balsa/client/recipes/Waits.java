package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Timeouts and cancellation for the futures of recipes. What arrives after its caller has given up
/// is closed, because a lock that no one knows of would be renewed forever.
final class Waits {
    /// Timers cannot be cancelled, so a long timeout is a series of short ones.
    private static final long TIMER_NANOS_MAX = SECONDS.toNanos(1);

    private Waits() {}

    /// Cancels a future that is not done in time. The timeouts of [CompletableFuture] itself run on
    /// threads that the application can keep busy.
    static void cancelAfter(ClientRuntime runtime, CompletableFuture<?> future, Duration timeout) {
        cancelAfter(runtime, future, runtime.nanoTime(), NANOSECONDS.convert(timeout));
    }

    private static void cancelAfter(
            ClientRuntime runtime, CompletableFuture<?> future, long start, long nanos) {
        if (future.isDone()) {
            return;
        }
        var left = Math.max(nanos, 0) - (runtime.nanoTime() - start);
        if (left <= 0) {
            runtime.start(() -> future.cancel(false));
        } else {
            runtime.controlAfter(
                    Math.min(left, TIMER_NANOS_MAX),
                    () -> cancelAfter(runtime, future, start, nanos));
        }
    }

    /// Waits for a future, and cancels it when the wait ends.
    ///
    /// @return false on timeout
    static boolean await(ClientRuntime runtime, CompletableFuture<Void> future, Duration timeout) {
        cancelAfter(runtime, future, timeout);
        try {
            Results.ignore(BlockingCalls.read(future));
            return true;
        } catch (CancellationException timedOut) {
            return false;
        } finally {
            future.cancel(false);
        }
    }

    /// Waits for a resource. If the thread is interrupted, the resource is not leaked.
    static <T> T take(CompletableFuture<T> resource, Consumer<T> close) {
        try {
            return BlockingCalls.change(resource);
        } catch (RuntimeException failure) {
            resource.cancel(false);
            Results.ignore(resource.thenAccept(close));
            throw failure;
        }
    }
}
