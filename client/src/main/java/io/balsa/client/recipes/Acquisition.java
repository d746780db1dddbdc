package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.ByteString;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KeyWatch;
import io.balsa.client.KvResponse.Committed;
import io.balsa.client.LeaseState;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;
import io.balsa.client.WatchQuery;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// A request that waits in one or several queues, until it is first in all of them.
///
/// Each has a lease of its own, which ends when it gives up. So whatever becomes of its messages,
/// no key stays behind that others would wait for: a write with a lease that has ended is refused,
/// even if it was on its way for long. In several queues, its keys have one create revision. So
/// every request is behind the same others everywhere, and none waits in a circle.
final class Acquisition {
    private final AsyncKeys keys;
    private final AsyncLeases leases;
    private final Wish wish;
    private final StateListeners listeners = new StateListeners();
    private final CompletableFuture<Void> isBehind = new CompletableFuture<>();
    private final CompletableFuture<HeldLock> result = new CompletableFuture<>();

    /// What a request waits for.
    ///
    /// @param value what others read in its key
    record Wish(List<Queue> queues, String value, Duration ttl) {}

    private Acquisition(AsyncKeys keys, AsyncLeases leases, Wish wish) {
        this.keys = keys;
        this.leases = leases;
        this.wish = wish;
    }

    static Acquisition begin(AsyncKeys keys, AsyncLeases leases, Wish wish) {
        var acquisition = new Acquisition(keys, leases, wish);
        var lease = leases.keepAlive(wish.ttl, acquisition.listeners);
        Results.ignore(lease.thenAccept(acquisition::enter).exceptionally(acquisition::fail));
        Results.ignore(
                acquisition.result.whenComplete((held, failure) -> {
                    if (failure != null) {
                        Results.ignore(lease.thenAccept(acquisition::giveUp));
                    }
                }));
        return acquisition;
    }

    /// Waits until all are held.
    ///
    /// @throws CallFailure if that cannot be, or the thread was interrupted; then the request gives
    ///   up
    HeldLock await() {
        try {
            return BlockingCalls.change(result);
        } finally {
            result.cancel(false);
        }
    }

    /// Waits until all are held, but only for some time after others turned out to be ahead.
    Optional<HeldLock> await(Duration patience) {
        try {
            Results.ignore(BlockingCalls.change(CompletableFuture.anyOf(result, isBehind)));
            var late = result.copy().completeOnTimeout(null, patience.toNanos(), NANOSECONDS);
            var held = Optional.ofNullable(BlockingCalls.change(late));
            return held.isEmpty() && !result.cancel(false) ? Optional.of(result.join()) : held;
        } finally {
            result.cancel(false);
        }
    }

    /// The same without a thread that waits.
    CompletableFuture<Optional<HeldLock>> awaitAsync(Duration patience) {
        var later = CompletableFuture.delayedExecutor(patience.toNanos(), NANOSECONDS);
        Results.ignore(isBehind.thenRunAsync(() -> result.cancel(false), later));
        return result.handle((held, failure) -> {
            if (failure == null) {
                return Optional.of(held);
            } else if (result.isCancelled()) {
                return Optional.empty();
            }
            throw new CompletionException(FailureCauses.of(failure));
        });
    }

    /// Completes when all are held. Cancelling it gives up.
    CompletableFuture<HeldLock> result() {
        return result;
    }

    private void giveUp(KeptLease lease) {
        lease.stop();
        Results.ignore(leases.revoke(lease.id()));
    }

    private @Nullable Void fail(Throwable thrown) {
        result.completeExceptionally(FailureCauses.of(thrown));
        return null;
    }

    /// Reads who is ahead, and lines up, at one revision.
    private void enter(KeptLease lease) {
        if (result.isDone()) {
            return;
        }
        Results.ignore(lease.end().whenComplete((nothing, thrown) -> fail(ended(lease, thrown))));
        var steps = new ArrayList<Operation>();
        wish.queues.forEach(queue -> steps.add(Operation.range(queue.predecessors())));
        var value = ByteString.copyFromUtf8(wish.value);
        for (var queue : wish.queues) {
            steps.add(Operation.put(queue.key(lease.id()), value, lease.id()));
        }
        Results.ignore(
                keys.commit(Transaction.of(steps.toArray(Operation[]::new)))
                        .thenAccept(entered -> {
                            var place = new Place(lease, entered.origin().revision());
                            proceed(place, entered, 0);
                        })
                        .exceptionally(this::fail));
    }

    private static Throwable ended(KeptLease lease, @Nullable Throwable thrown) {
        return thrown == null
                ? new CallFailure(
                        FailureReason.NOT_FOUND,
                        "lease %016x has ended".formatted(lease.id()),
                        false)
                : thrown;
    }

    /// @param revision of its keys
    private record Place(KeptLease lease, long revision) {}

    /// @param first the step that has read who is ahead in the first queue
    private void proceed(Place place, Committed seen, int first) {
        for (var i = 0; i < wish.queues.size(); i++) {
            var ahead = seen.page(first + i).keyValues();
            if (ahead.size() >= wish.queues.get(i).permits()) {
                await(place, range(wish.queues.get(i), ahead), seen.origin().revision());
                return;
            }
        }
        if (place.lease.state() == LeaseState.LOST) {
            fail(ended(place.lease, null));
            return;
        }
        var key = wish.queues.get(0).key(place.lease.id());
        result.complete(new HeldLock(key, place.revision, place.lease, leases, listeners));
    }

    /// Which keys to watch: the last one ahead, or where several hold a permit, all of them.
    private static KeyRange range(Queue queue, List<KeyValue> ahead) {
        return queue.permits() == 1
                ? KeyRange.of(ahead.get(0).key())
                : KeyRange.startingWith(queue.ahead());
    }

    /// Looks again when somebody ahead is gone.
    private void await(Place place, KeyRange ahead, long revision) {
        isBehind.complete(null);
        var gone = new CompletableFuture<Void>();
        var watch =
                keys.watch(
                        WatchQuery.of(ahead).from(revision + 1),
                        changes -> {
                            if (changes.changes().stream()
                                    .anyMatch(KeyChanges.Change::isDeletion)) {
                                gone.complete(null);
                            }
                        });
        Results.ignore(
                CompletableFuture.anyOf(gone, compacted(watch), result)
                        .whenComplete((nothing, thrown) -> watch.close())
                        .thenRun(() -> look(place))
                        .exceptionally(this::fail));
    }

    /// If the deletion itself may be compacted, looking again shows whether there was one.
    private static CompletableFuture<Void> compacted(KeyWatch watch) {
        return watch.end()
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.COMPACTED)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(thrown));
    }

    private void look(Place place) {
        if (result.isDone()) {
            return;
        }
        var steps = new ArrayList<Operation>();
        var own = wish.queues.get(0).key(place.lease.id());
        steps.add(Operation.range(RangeQuery.of(KeyRange.of(own))));
        for (var queue : wish.queues) {
            steps.add(Operation.range(queue.predecessors().createdBetween(0, place.revision - 1)));
        }
        Results.ignore(
                keys.commit(Transaction.of(steps.toArray(Operation[]::new)))
                        .thenAccept(seen -> {
                            if (seen.page(0).first().isEmpty()) {
                                fail(ended(place.lease, null));
                            } else {
                                proceed(place, seen, 1);
                            }
                        })
                        .exceptionally(this::fail));
    }
}
