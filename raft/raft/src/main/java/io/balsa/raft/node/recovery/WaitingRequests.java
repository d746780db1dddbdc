package io.balsa.raft.node.recovery;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.base.time.Nanos;
import io.balsa.raft.RaftException;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The requests and settings for a member that has not started yet. They are passed on in order
/// once it has, and later ones at once. Thread-safe.
final class WaitingRequests<R> {
    private final LaneRuntime runtime;
    private final QueueBudget budget;
    private final Runnable onAdded;

    // Guarded by this.
    private final List<Waiting<R, ?>> waiting = new ArrayList<>();
    private final Map<Object, Consumer<Node<R>>> settings = new LinkedHashMap<>();
    private @Nullable String stopped;

    private volatile @Nullable Node<R> node;

    /// Makes a request with the rest of its timeout.
    interface Request<R, T> {
        CompletableFuture<T> send(Node<R> node, Duration rest);
    }

    private record Waiting<R, T>(
            Request<R, T> request, long deadline, long bytes, CompletableFuture<T> result) {
        void send(Node<R> node, long now) {
            try {
                var unused =
                        request.send(node, Duration.ofNanos(Math.max(1, deadline - now)))
                                .whenComplete((value, failure) -> {
                                    if (failure == null) {
                                        result.complete(value);
                                    } else {
                                        result.completeExceptionally(Callbacks.unwrapped(failure));
                                    }
                                });
            } catch (IllegalArgumentException | IllegalStateException invalid) {
                result.completeExceptionally(invalid);
            }
        }
    }

    /// @param onAdded schedules a call of [#expire]
    WaitingRequests(LaneRuntime runtime, NodeLimits limits, Runnable onAdded) {
        this.runtime = runtime;
        this.onAdded = onAdded;
        budget = QueueBudget.ofRequests("requests that wait for a repair", limits);
    }

    /// Null until it has started.
    @Nullable Node<R> node() {
        return node;
    }

    <T> CompletableFuture<T> add(Duration timeout, long bytes, Request<R, T> request) {
        var held = node == null ? hold(timeout, bytes, request) : null;
        return held != null ? held : request.send(requireNonNull(node), timeout);
    }

    /// Null if the member has started.
    private synchronized <T> @Nullable CompletableFuture<T> hold(
            Duration timeout, long bytes, Request<R, T> request) {
        if (node != null) {
            return null;
        } else if (stopped != null) {
            return failedFuture(new RaftException.Stopped(stopped, false));
        }
        var limit = budget.add(1, bytes);
        if (limit != null) {
            return failedFuture(limit.exceeded());
        }
        var result = new CompletableFuture<T>();
        waiting.add(
                new Waiting<>(
                        request, Nanos.after(runtime.now(), Nanos.of(timeout)), bytes, result));
        onAdded.run();
        return result;
    }

    /// Applies a setting now, or at the start instead of an earlier one with the same `key`.
    ///
    /// @param setting must not block
    synchronized void set(Object key, Consumer<Node<R>> setting) {
        var started = node;
        if (started != null) {
            setting.accept(started);
        } else {
            settings.put(key, setting);
        }
    }

    synchronized void unset(Object key) {
        settings.remove(key);
    }

    /// Fails the requests that have timed out. Returns when the next one does.
    synchronized long expire(long now) {
        var next = Long.MAX_VALUE;
        var left = new ArrayList<Waiting<R, ?>>();
        for (var each : waiting) {
            if (each.deadline <= now) {
                fail(
                        each,
                        new RaftException.TimedOut(
                                "timed out: this member's data is damaged, and it waits for"
                                        + " the members that have it"));
            } else {
                left.add(each);
                next = Math.min(next, each.deadline);
            }
        }
        waiting.clear();
        waiting.addAll(left);
        return next;
    }

    private void fail(Waiting<R, ?> request, RaftException reason) {
        budget.remove(1, request.bytes);
        runtime.callBack(() -> request.result.completeExceptionally(reason));
    }

    /// Returns false, and passes nothing on, after [#stop].
    synchronized boolean start(Node<R> started) {
        if (stopped != null) {
            return false;
        }
        settings.values().forEach(setting -> setting.accept(started));
        for (var next = 0; next < waiting.size(); next++) { // A callback may add one.
            waiting.get(next).send(started, runtime.now());
        }
        settings.clear();
        waiting.clear();
        node = started;
        return true;
    }

    /// Fails all requests, unless the member has started.
    synchronized void stop(String reason) {
        if (node != null || stopped != null) {
            return;
        }
        stopped = reason;
        var all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(each -> fail(each, new RaftException.Stopped(reason, false)));
    }

    synchronized boolean isStopped() {
        return stopped != null;
    }
}
