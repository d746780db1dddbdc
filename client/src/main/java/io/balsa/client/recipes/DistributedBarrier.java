package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A barrier at which processes wait until somebody lifts it.
public final class DistributedBarrier {
    private final AsyncKeys keys;
    private final String name;

    DistributedBarrier(AsyncKeys keys, String name) {
        this.keys = keys;
        this.name = name;
    }

    /// Makes others wait from now on. It stays when this process ends.
    public void set() {
        Results.ignore(BlockingCalls.change(setAsync()));
    }

    /// The same without a thread that waits.
    public CompletableFuture<Void> setAsync() {
        return keys.put(name, "").thenAccept(Results::ignore);
    }

    /// Lets everybody through who waits, or comes later.
    public void release() {
        Results.ignore(BlockingCalls.change(releaseAsync()));
    }

    /// The same without a thread that waits.
    public CompletableFuture<Void> releaseAsync() {
        return keys.delete(KeyRange.of(name)).thenAccept(Results::ignore);
    }

    /// Waits until the barrier is not there.
    ///
    /// @return false if it was still there after so long
    public boolean await(Duration patience) {
        var lifted = awaitAsync();
        try {
            return BlockingCalls.read(
                    lifted.thenApply(nothing -> true)
                            .completeOnTimeout(false, patience.toNanos(), NANOSECONDS));
        } finally {
            lifted.cancel(false);
        }
    }

    /// The same without a thread that waits, for as long as it takes. Cancelling the future gives
    /// up.
    public CompletableFuture<Void> awaitAsync() {
        var lifted = new CompletableFuture<Void>();
        look(lifted, Long.MAX_VALUE);
        return lifted;
    }

    /// @param seenAt a revision at which it was set. If its key is newer, it was lifted in between
    private void look(CompletableFuture<Void> lifted, long seenAt) {
        Results.ignore(
                keys.range(RangeQuery.of(KeyRange.of(name)))
                        .thenAccept(page -> {
                            if (page.first()
                                    .filter(key -> key.createRevision() <= seenAt)
                                    .isEmpty()) {
                                lifted.complete(null);
                            } else {
                                watch(lifted, page.origin().revision() + 1);
                            }
                        })
                        .exceptionally(thrown -> {
                            lifted.completeExceptionally(FailureCauses.of(thrown));
                            return null;
                        }));
    }

    private void watch(CompletableFuture<Void> lifted, long revision) {
        var watch =
                keys.watch(
                        WatchQuery.of(KeyRange.of(name)).from(revision),
                        changes -> {
                            if (changes.changes().stream()
                                    .anyMatch(KeyChanges.Change::isDeletion)) {
                                lifted.complete(null);
                            }
                        });
        Results.ignore(lifted.whenComplete((answer, failure) -> watch.close()));
        Results.ignore(
                watch.end()
                        .exceptionally(thrown -> {
                            if (FailureCauses.isCall(thrown, FailureReason.COMPACTED)) {
                                look(lifted, revision - 1);
                            } else {
                                lifted.completeExceptionally(FailureCauses.of(thrown));
                            }
                            return null;
                        }));
    }
}
