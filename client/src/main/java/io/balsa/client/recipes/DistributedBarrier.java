package io.balsa.client.recipes;

import io.balsa.client.AsyncKeys;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A barrier that blocks processes until it is released. Thread-safe.
public final class DistributedBarrier {
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

    private final AsyncKeys keys;
    private final ClientRuntime runtime;
    private final String name;

    DistributedBarrier(AsyncKeys keys, ClientRuntime runtime, String name) {
        this.runtime = runtime;
        this.keys = keys;
        this.name = name;
    }

    /// Sets the barrier. It stays set when this process exits.
    public void set() {
        Results.ignore(BlockingCalls.change(setAsync()));
    }

    /// The non-blocking form of [#set].
    public CompletableFuture<Void> setAsync() {
        return keys.put(name, "").thenAccept(Results::ignore);
    }

    /// Removes the barrier, which unblocks all current and future waiters.
    public void release() {
        Results.ignore(BlockingCalls.change(releaseAsync()));
    }

    /// The non-blocking form of [#release].
    public CompletableFuture<Void> releaseAsync() {
        return keys.delete(KeyRange.of(name)).thenAccept(Results::ignore);
    }

    /// Waits until the barrier is released; returns immediately if it is not set.
    ///
    /// @param timeout zero for one check, which waits for the cluster's response
    /// @return false on timeout
    public boolean await(Duration timeout) {
        if (timeout.compareTo(Duration.ZERO) <= 0) {
            return BlockingCalls.read(keys.get(name)).isEmpty();
        }
        return Waits.await(runtime, awaitAsync(), timeout);
    }

    /// The non-blocking form of [#await], without a timeout. Cancel the future to stop waiting.
    public CompletableFuture<Void> awaitAsync() {
        var released = new CompletableFuture<Void>();
        check(released, Long.MAX_VALUE);
        return released;
    }

    /// @param seenAt a revision at which the barrier was set. If its key is newer, it was released
    ///   in between
    private void check(CompletableFuture<Void> released, long seenAt) {
        Results.ignore(
                keys.range(RangeQuery.of(KeyRange.of(name)))
                        .thenAccept(page -> {
                            if (page.first()
                                    .filter(key -> key.createRevision() <= seenAt)
                                    .isEmpty()) {
                                released.complete(null);
                            } else {
                                watch(released, page.origin().revision() + 1);
                            }
                        })
                        .exceptionally(thrown -> {
                            onFailure(released, seenAt, thrown);
                            return null;
                        }));
    }

    /// Once it has seen the barrier, a waiter outlasts any outage.
    private void onFailure(CompletableFuture<Void> released, long seenAt, Throwable thrown) {
        var passes = FailureCauses.isLostHistory(thrown) || FailureCauses.isTransient(thrown);
        if (passes && seenAt != Long.MAX_VALUE && !released.isDone()) {
            runtime.startAfter(RETRY_NANOS, () -> check(released, seenAt));
        } else {
            released.completeExceptionally(FailureCauses.of(thrown));
        }
    }

    private void watch(CompletableFuture<Void> released, long revision) {
        var watch =
                keys.watch(
                        WatchQuery.of(KeyRange.of(name)).from(revision),
                        changes -> {
                            if (changes.changes().stream()
                                    .anyMatch(KeyChanges.Change::isDeletion)) {
                                released.complete(null);
                            }
                        });
        Results.ignore(released.whenComplete((response, failure) -> watch.close()));
        Results.ignore(
                watch.end()
                        .exceptionally(thrown -> {
                            onFailure(released, revision - 1, thrown);
                            return null;
                        }));
    }
}
