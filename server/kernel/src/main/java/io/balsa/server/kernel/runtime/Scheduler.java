package io.balsa.server.kernel.runtime;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// A monotonic clock, and a serial executor for short tasks that never block. Thread-safe.
///
/// Tasks run one at a time, so state that only they touch needs no lock. Once the member has
/// stopped, tasks are discarded.
public interface Scheduler extends Executor {
    /// Nanoseconds from an arbitrary origin. The clock keeps running while the process is paused.
    long nanoTime();

    /// A task that is waiting for its time.
    @FunctionalInterface
    interface Timer {
        /// Discards the task and releases what it refers to, unless it has started.
        void cancel();
    }

    /// Runs a task once, after a delay.
    Timer schedule(Runnable task, long delayNanos);

    /// Runs a task as soon as possible.
    @Override
    default void execute(Runnable task) {
        schedule(task, 0);
    }

    /// Runs a task repeatedly, with a pause before each run.
    default void repeat(Runnable task, long pauseNanos) {
        schedule(
                () -> {
                    try {
                        task.run();
                    } finally {
                        repeat(task, pauseNanos);
                    }
                },
                pauseNanos);
    }

    /// Repeats a step of background work that may continue asynchronously. Turns are skipped until
    /// the future of the last step has completed, however that ends. A step that has nothing to
    /// wait for returns null.
    default void repeatUnlessBusy(Supplier<@Nullable CompletableFuture<?>> step, long pauseNanos) {
        var last = new AtomicReference<@Nullable CompletableFuture<?>>();
        repeat(
                () -> {
                    var pending = last.get();
                    if (pending == null || pending.isDone()) {
                        last.set(step.get());
                    }
                },
                pauseNanos);
    }

    /// Completes `future` with `fallback` unless it has completed within the timeout, and returns
    /// it.
    default <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T fallback, long timeoutNanos) {
        var timer = schedule(() -> future.complete(fallback), timeoutNanos);
        var _ = future.whenComplete((_, _) -> timer.cancel());
        return future;
    }
}
