package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.Bytes;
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

/// An attempt to acquire a lock: it waits in one or more queues until it is at the head of all of
/// them.
///
/// Each acquisition has its own lease, which is revoked when it gives up. So no message delay or
/// loss can leave behind a key that blocks others: a write with a revoked or expired lease is
/// rejected, however long it was delayed. In several queues, its keys share one create revision. So
/// acquisitions are ordered the same way in every queue, and cannot deadlock.
final class Acquisition {
    private final AsyncKeys keys;
    private final AsyncLeases leases;
    private final Request request;
    private final StateListeners listeners = new StateListeners();
    private final CompletableFuture<Void> isBehind = new CompletableFuture<>();
    private final CompletableFuture<HeldLock> result = new CompletableFuture<>();

    /// What to acquire.
    ///
    /// @param value the value of its keys, visible to other clients
    record Request(List<Queue> queues, String value, Duration ttl) {}

    private Acquisition(AsyncKeys keys, AsyncLeases leases, Request request) {
        this.keys = keys;
        this.leases = leases;
        this.request = request;
    }

    static Acquisition begin(AsyncKeys keys, AsyncLeases leases, Request request) {
        var acquisition = new Acquisition(keys, leases, request);
        var lease = leases.keepAlive(request.ttl, acquisition.listeners);
        Results.ignore(lease.thenAccept(acquisition::enter).exceptionally(acquisition::fail));
        Results.ignore(
                acquisition.result.whenComplete((held, failure) -> {
                    if (failure != null) {
                        Results.ignore(lease.thenAccept(acquisition::giveUp));
                    }
                }));
        return acquisition;
    }

    /// Waits until all locks are held.
    ///
    /// @throws CallFailure if that fails, or the thread is interrupted; the acquisition is then
    ///   abandoned
    HeldLock await() {
        try {
            return BlockingCalls.change(result);
        } finally {
            result.cancel(false);
        }
    }

    /// Waits until all locks are held. The timeout starts once the lock turns out to be contended.
    Optional<HeldLock> await(Duration timeout) {
        try {
            Results.ignore(BlockingCalls.change(CompletableFuture.anyOf(result, isBehind)));
            var timed = result.copy().completeOnTimeout(null, timeout.toNanos(), NANOSECONDS);
            var held = Optional.ofNullable(BlockingCalls.change(timed));
            return held.isEmpty() && !result.cancel(false) ? Optional.of(result.join()) : held;
        } finally {
            result.cancel(false);
        }
    }

    /// The non-blocking form of [#await(Duration)].
    CompletableFuture<Optional<HeldLock>> awaitAsync(Duration timeout) {
        var later = CompletableFuture.delayedExecutor(timeout.toNanos(), NANOSECONDS);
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

    /// Completes when all locks are held. Cancelling it abandons the acquisition.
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

    /// Reads the predecessors and enqueues, in one transaction.
    private void enter(KeptLease lease) {
        if (result.isDone()) {
            return;
        }
        Results.ignore(lease.end().whenComplete((nothing, thrown) -> fail(ended(lease, thrown))));
        var steps = new ArrayList<Operation>();
        request.queues.forEach(queue -> steps.add(Operation.range(queue.predecessors())));
        var value = Bytes.of(request.value);
        for (var queue : request.queues) {
            steps.add(Operation.put(queue.key(lease.id()), value, lease.id()));
        }
        Results.ignore(
                keys.commit(Transaction.of(steps.toArray(Operation[]::new)))
                        .thenAccept(entered -> {
                            var position = new Position(lease, entered.origin().revision());
                            proceed(position, entered, 0);
                        })
                        .exceptionally(this::fail));
    }

    private static Throwable ended(KeptLease lease, @Nullable Throwable thrown) {
        return thrown == null
                ? new CallFailure(
                        FailureReason.NOT_FOUND,
                        "lease %016x has expired or was revoked".formatted(lease.id()),
                        false)
                : thrown;
    }

    /// @param revision the create revision of its keys
    private record Position(KeptLease lease, long revision) {}

    /// @param first the index of the operation that read the predecessors in the first queue
    private void proceed(Position position, Committed seen, int first) {
        for (var i = 0; i < request.queues.size(); i++) {
            var ahead = seen.page(first + i).keyValues();
            if (ahead.size() >= request.queues.get(i).permits()) {
                await(position, range(request.queues.get(i), ahead), seen.origin().revision());
                return;
            }
        }
        if (position.lease.state() == LeaseState.LOST) {
            fail(ended(position.lease, null));
            return;
        }
        var key = request.queues.get(0).key(position.lease.id());
        result.complete(new HeldLock(key, position.revision, position.lease, leases, listeners));
    }

    /// The keys to watch: the immediate predecessor, or all of them if there are several permits.
    private static KeyRange range(Queue queue, List<KeyValue> ahead) {
        return queue.permits() == 1
                ? KeyRange.of(ahead.get(0).key())
                : KeyRange.startingWith(queue.ahead());
    }

    /// Checks again when a predecessor's key is deleted.
    private void await(Position position, KeyRange ahead, long revision) {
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
                        .thenRun(() -> recheck(position))
                        .exceptionally(this::fail));
    }

    /// The deletion may have been compacted, so a compaction also triggers a new check.
    private static CompletableFuture<Void> compacted(KeyWatch watch) {
        return watch.end()
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.COMPACTED)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(thrown));
    }

    private void recheck(Position position) {
        if (result.isDone()) {
            return;
        }
        var steps = new ArrayList<Operation>();
        var own = request.queues.get(0).key(position.lease.id());
        steps.add(Operation.range(RangeQuery.of(KeyRange.of(own))));
        for (var queue : request.queues) {
            steps.add(
                    Operation.range(queue.predecessors().createdBetween(0, position.revision - 1)));
        }
        Results.ignore(
                keys.commit(Transaction.of(steps.toArray(Operation[]::new)))
                        .thenAccept(seen -> {
                            if (seen.page(0).first().isEmpty()) {
                                fail(ended(position.lease, null));
                            } else {
                                proceed(position, seen, 1);
                            }
                        })
                        .exceptionally(this::fail));
    }
}
