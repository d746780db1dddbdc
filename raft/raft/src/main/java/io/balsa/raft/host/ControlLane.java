package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.GroupId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;

/// Runs the operations that start, stop and delete replicas. They may block on the disk, but run no
/// application code, and may continue asynchronously. Those of one group run one after the other.
final class ControlLane {
    private final LaneRuntime runtime;
    private final Lane lane;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    /// For each group with an operation in progress, the operations that wait for it.
    private final Map<GroupId, Queue<Runnable>> waiting = new HashMap<>();

    private final Set<CompletableFuture<?>> unfinished = ConcurrentHashMap.newKeySet();
    private volatile boolean isStarted;
    private volatile RaftException.@Nullable Stopped end;

    /// A step that runs on this lane.
    interface Step<T> {
        CompletableFuture<T> run() throws IOException;
    }

    ControlLane(LaneRuntime runtime) {
        this.runtime = runtime;
        lane = runtime.lane("control", this::run);
    }

    /// Runs the operations on the caller's thread while any `isAwaited`, unless none advances for
    /// `nanos`. The lane then takes over.
    void start(BooleanSupplier isAwaited, long nanos) {
        try {
            for (var task = tasks.poll();
                    task != null;
                    task =
                            isAwaited.getAsBoolean()
                                    ? tasks.poll(nanos, NANOSECONDS)
                                    : tasks.poll()) {
                task.run();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        isStarted = true;
        lane.wake();
    }

    private void run() {
        if (!isStarted) {
            return;
        }
        for (var task = tasks.poll(); task != null && end == null; task = tasks.poll()) {
            task.run();
        }
    }

    void execute(Runnable task) {
        tasks.add(task);
        lane.wake();
    }

    /// Runs `operation` after all earlier ones of `group` have completed. The result's callbacks do
    /// not run on this lane.
    <T> CompletableFuture<T> submit(GroupId group, Step<T> operation) {
        var result = new CompletableFuture<T>();
        unfinished.add(result);
        execute(() -> {
            var queue = waiting.get(group);
            if (queue == null) {
                waiting.put(group, new ArrayDeque<>(0));
                begin(group, operation, result);
            } else {
                queue.add(() -> begin(group, operation, result));
            }
        });
        failIfClosed();
        return result;
    }

    private <T> void begin(GroupId group, Step<T> operation, CompletableFuture<T> result) {
        var unused =
                attempt(operation)
                        .whenComplete((value, failure) -> {
                            execute(() -> beginNext(group));
                            runtime.callBack(() -> complete(result, value, failure));
                        });
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private <T> void complete(CompletableFuture<T> result, T value, @Nullable Throwable failure) {
        unfinished.remove(result);
        if (failure == null) {
            result.complete(value);
        } else {
            result.completeExceptionally(Callbacks.unwrapped(failure));
        }
    }

    private void beginNext(GroupId group) {
        var next = requireNonNull(waiting.get(group)).poll();
        if (next == null) {
            waiting.remove(group);
        } else {
            next.run();
        }
    }

    /// Continues an operation on this lane once `previous` has succeeded.
    <T> CompletableFuture<T> after(CompletableFuture<?> previous, Step<T> step) {
        return previous.thenComposeAsync(unused -> attempt(step), this::execute);
    }

    /// Runs a step now, and returns what it throws as a failed future.
    static <T> CompletableFuture<T> attempt(Step<T> step) {
        try {
            return step.run();
        } catch (IOException | RuntimeException | Error e) {
            return failedFuture(e);
        }
    }

    /// Waits for the current step, and fails all operations.
    void close(RaftException.Stopped reason) {
        end = reason;
        lane.close();
        failIfClosed();
    }

    private void failIfClosed() {
        var reason = end;
        if (reason != null) {
            tasks.clear();
            unfinished.forEach(
                    result -> runtime.callBack(() -> result.completeExceptionally(reason)));
            unfinished.removeIf(CompletableFuture::isDone);
        }
    }
}
