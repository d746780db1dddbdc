package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse.Committed;
import io.balsa.client.LeaseState;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.Content;
import io.balsa.client.RangeQuery.SortBy;
import io.balsa.client.Transaction;
import io.balsa.client.WatchQuery;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// An attempt to acquire a lock: it waits in one or more queues until it is at the head of all of
/// them.
///
/// Each acquisition has its own lease, which is revoked when it gives up. So no message delay or
/// loss can leave behind a key that blocks others: a write with a revoked or expired lease is
/// rejected, however long it was delayed. In several queues, its keys share one create revision. So
/// acquisitions are ordered the same way in every queue, and cannot deadlock.
///
/// A waiter watches only its immediate predecessor, so a release wakes one waiter. With several
/// permits, the first waiter watches all holders instead, and rewrites its key when it acquires,
/// which tells its successor that it is the first waiter now.
final class Acquisition {
    private static final long RETRY_NANOS = MILLISECONDS.toNanos(100);

    private final Recipes recipes;
    private final Request request;
    private final CompletableFuture<HeldLock> result = new CompletableFuture<>();

    /// Whether it gives up if the lock is contended.
    private final boolean isSingleAttempt;

    /// What to acquire.
    ///
    /// @param queues one queue, or several with one permit each
    /// @param value the value of its keys, visible to other clients
    record Request(List<Queue> queues, String value) {
        int permits() {
            return queues.get(0).permits();
        }
    }

    private Acquisition(Recipes recipes, Request request, boolean isSingleAttempt) {
        this.recipes = recipes;
        this.request = request;
        this.isSingleAttempt = isSingleAttempt;
    }

    /// Completes when all locks are held. Cancelling it abandons the acquisition.
    static CompletableFuture<HeldLock> begin(Recipes recipes, Request request) {
        var acquisition = new Acquisition(recipes, request, false);
        return ResourceFuture.of(
                acquisition.begin(), held -> Results.ignore(held.release()), acquisition::abandon);
    }

    /// Completes with an empty result on timeout. With a timeout of zero, it waits for the
    /// cluster's response, but not for other holders.
    static CompletableFuture<Optional<HeldLock>> begin(
            Recipes recipes, Request request, Duration timeout) {
        var isSingleAttempt = timeout.compareTo(Duration.ZERO) <= 0;
        var acquisition = new Acquisition(recipes, request, isSingleAttempt);
        var result = acquisition.result;
        if (!isSingleAttempt) {
            Waits.cancelAfter(recipes.runtime(), result, timeout);
        }
        var orEmpty =
                acquisition
                        .begin()
                        .thenApply(Optional::of)
                        .exceptionallyCompose(thrown ->
                                result.isCancelled()
                                        ? CompletableFuture.completedFuture(Optional.empty())
                                        : CompletableFuture.failedFuture(thrown));
        return ResourceFuture.of(orEmpty, Acquisition::discard, acquisition::abandon);
    }

    /// Waits until all locks are held.
    ///
    /// @throws CallFailure if that fails, or the thread is interrupted; the acquisition is then
    ///   abandoned
    static HeldLock await(Recipes recipes, Request request) {
        return Waits.take(begin(recipes, request), held -> Results.ignore(held.release()));
    }

    /// Like [#await(Recipes, Request)], but empty on timeout.
    static Optional<HeldLock> await(Recipes recipes, Request request, Duration timeout) {
        return Waits.take(begin(recipes, request, timeout), Acquisition::discard);
    }

    private static void discard(Optional<HeldLock> held) {
        held.ifPresent(lock -> Results.ignore(lock.release()));
    }

    /// After a failure, the revocation is on its way before any callback runs. One that blocks for
    /// the same lock would otherwise wait behind this acquisition's keys forever.
    private CompletableFuture<HeldLock> begin() {
        var lease = recipes.leases().keepAlive(recipes.ttl(), state -> {});
        Results.ignore(lease.thenAccept(this::enter).exceptionally(this::fail));
        return result.whenComplete((held, thrown) -> {
            if (thrown != null) {
                Results.ignore(lease.thenCompose(recipes::revoke));
            }
        });
    }

    private void abandon() {
        result.cancel(false);
    }

    private @Nullable Void fail(Throwable thrown) {
        result.completeExceptionally(FailureCauses.of(thrown));
        return null;
    }

    /// Enqueues, and only counts the keys ahead: sorting them would keep every member busy.
    private void enter(KeptLease lease) {
        if (result.isDone()) {
            return;
        }
        Results.ignore(lease.end().exceptionally(this::fail));
        var steps = new ArrayList<Operation>();
        for (var queue : request.queues) {
            steps.add(Operation.range(RangeQuery.of(queue.rivals()).with(Content.COUNT)));
        }
        for (var queue : request.queues) {
            steps.add(Operation.put(queue.key(lease.id()), Bytes.of(request.value), lease.id()));
        }
        Results.ignore(
                commit(steps)
                        .thenAccept(entered ->
                                new Waiter(lease, entered.origin().revision()).onEntered(entered))
                        .exceptionally(this::fail));
    }

    private CompletableFuture<Committed> commit(List<Operation> steps) {
        return recipes.keys().commit(Transaction.of(steps.toArray(Operation[]::new)));
    }

    /// An acquisition whose keys are in the queues. It takes one step at a time.
    private final class Waiter {
        private final KeptLease lease;
        private final List<Bytes> keys;
        private final long createRevision;

        /// The number of predecessors that decide what to do. With several permits, one more tells
        /// whether this is the first waiter.
        private final long needed = request.permits() == 1 ? 1 : request.permits() + 1L;

        private volatile long limit = needed;

        /// Other keys under the prefix may have large values. But etcd 3.7 omits the leases from a
        /// keys-only range, which shows in this waiter's own key.
        private volatile Content content = Content.KEYS;

        Waiter(KeptLease lease, long createRevision) {
            this.lease = lease;
            this.keys = request.queues.stream().map(queue -> queue.key(lease.id())).toList();
            this.createRevision = createRevision;
        }

        void onEntered(Committed entered) {
            if (IntStream.range(0, keys.size())
                    .allMatch(queue -> entered.page(queue).count() < request.permits())) {
                grant(createRevision);
            } else {
                check();
            }
        }

        /// Reads its own key and its nearest predecessors in each queue.
        private void check() {
            if (result.isDone()) {
                Results.ignore(recipes.revoke(lease));
                return;
            }
            var steps = new ArrayList<Operation>();
            for (var queue : request.queues) {
                steps.add(Operation.range(newestFirst(KeyRange.of(queue.key(lease.id())))));
                steps.add(
                        Operation.range(
                                newestFirst(queue.rivals()).createdBetween(0, createRevision - 1)));
            }
            then(commit(steps), this::proceed);
        }

        private RangeQuery newestFirst(KeyRange range) {
            return RangeQuery.of(range)
                    .with(content)
                    .descending(SortBy.CREATE_REVISION)
                    .limit((int) Math.min(limit, Integer.MAX_VALUE));
        }

        /// A waiter keeps its place through an outage, for as long as its lease lasts.
        private <T> void then(CompletableFuture<T> step, Consumer<T> next) {
            Results.ignore(
                    step.thenAccept(next)
                            .exceptionally(thrown -> {
                                if (isSingleAttempt || !FailureCauses.isTransient(thrown)) {
                                    return fail(thrown);
                                }
                                recipes.runtime().startAfter(RETRY_NANOS, this::check);
                                return null;
                            }));
        }

        private void proceed(Committed seen) {
            var revision = seen.origin().revision();
            for (var i = 0; i < keys.size(); i++) {
                var own = seen.page(2 * i).first();
                if (content == Content.KEYS && own.filter(key -> key.lease() == 0).isPresent()) {
                    content = Content.KEY_VALUES;
                    check();
                    return;
                }
                if (!KeyGuard.isAttached(own, lease)) {
                    throw KeyGuard.gone(keys.get(i));
                }
                var page = seen.page(2 * i + 1);
                var ahead = request.queues.get(i).entries(page);
                if (ahead.size() < needed && page.more()) {
                    limit *= Queue.LIMIT_GROWTH;
                    check();
                    return;
                }
                if (ahead.size() >= request.permits()) {
                    waitFor(request.queues.get(i), ahead, revision);
                    return;
                }
            }
            if (request.permits() == 1) {
                grant(revision);
            } else {
                wakeSuccessor(revision);
            }
        }

        private void wakeSuccessor(long revision) {
            var rewrite = Operation.putKeepingLease(keys.get(0), Bytes.of(request.value));
            var ifOwn = Transaction.when(KeyGuard.attachment(keys.get(0), lease)).then(rewrite);
            then(
                    recipes.keys().commit(ifOwn),
                    rewritten -> {
                        if (!rewritten.succeeded()) {
                            throw KeyGuard.gone(keys.get(0));
                        }
                        grant(revision);
                    });
        }

        /// Checks again when a predecessor's key changes, or the watch may have missed that.
        private void waitFor(Queue queue, List<KeyValue> ahead, long revision) {
            if (isSingleAttempt) {
                result.cancel(false);
                return;
            }
            var isFirst = queue.permits() > 1 && ahead.size() == queue.permits();
            var range = isFirst ? queue.rivals() : KeyRange.of(ahead.get(0).key());
            var awaited = ahead.stream().limit(queue.permits()).map(KeyValue::key).toList();
            var changed = new CompletableFuture<Void>();
            Consumer<KeyChanges> listener =
                    changes -> {
                        if (changes.changes().stream()
                                .anyMatch(change -> awaited.contains(change.current().key()))) {
                            changed.complete(null);
                        }
                    };
            var watch = recipes.keys().watch(WatchQuery.of(range).from(revision + 1), listener);
            then(
                    CompletableFuture.anyOf(changed, watch.end(), result)
                            .whenComplete((any, thrown) -> watch.close())
                            .exceptionallyCompose(Acquisition::unlessHistoryIsLost),
                    any -> check());
        }

        private void grant(long revision) {
            if (lease.state() == LeaseState.LOST) {
                return; // The end of the lease fails the result, with the reason.
            }
            var held = HeldLock.watching(recipes, keys, createRevision, lease, revision);
            if (!result.complete(held)) {
                Results.ignore(held.release());
            }
        }
    }

    private static CompletableFuture<Object> unlessHistoryIsLost(Throwable thrown) {
        return FailureCauses.isLostHistory(thrown)
                ? CompletableFuture.completedFuture(thrown)
                : CompletableFuture.failedFuture(thrown);
    }
}
