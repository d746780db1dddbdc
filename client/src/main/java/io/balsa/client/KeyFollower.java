package io.balsa.client;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Lists and watches a range: delivers a snapshot of its keys, and then every change. Thread-safe.
///
/// It recovers from all transient failures: members that fail one by one, a temporary outage of the
/// whole cluster, or a compaction of changes that it has not seen yet. After such a compaction, and
/// after the cluster was restored from a backup, it starts over with a new snapshot.
public final class KeyFollower implements AutoCloseable {
    /// The number of keys per range request, unless their values are too large for that.
    private static final int PAGE_KEYS = 2_000;

    private final AsyncKeys keys;
    private final CallContext callContext;
    private final KeyRange range;
    private final Listener listener;
    private final CompletableFuture<Void> begin = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    // The fields below are guarded by this.
    private @Nullable KeyWatch watch;
    private int failureCount;

    /// Called by one thread at a time. It may block, which delays later changes. If it throws, the
    /// failure is logged and delivery goes on.
    public interface Listener {
        /// All keys at a revision: called first, and again whenever undelivered changes were
        /// compacted. Replaces all earlier state. After a restore, the revision may be lower.
        void onSnapshot(List<KeyValue> keyValues, long revision);

        /// The next changes after the snapshot.
        void onChanges(KeyChanges changes);
    }

    private KeyFollower(
            AsyncKeys keys, CallContext callContext, KeyRange range, Listener listener) {
        this.keys = keys;
        this.callContext = callContext;
        this.range = range;
        this.listener = listener;
    }

    /// Completes when the listener has received its first snapshot.
    static CompletableFuture<KeyFollower> start(
            AsyncKeys keys, CallContext callContext, KeyRange range, Listener listener) {
        var follower = new KeyFollower(keys, callContext, range, listener);
        follower.copy();
        return ResourceFuture.of(follower.begin.thenApply(nothing -> follower), KeyFollower::close);
    }

    /// Completes when delivery stops: normally if it was closed, otherwise with the failure.
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /// Requests a progress notification, which arrives as a [KeyChanges] that may be empty.
    public synchronized void requestProgress() {
        if (watch != null) {
            watch.requestProgress();
        }
    }

    @Override
    public void close() {
        end.complete(null);
        KeyWatch open;
        synchronized (this) {
            open = watch;
        }
        if (open != null) {
            open.close();
        }
    }

    private void copy() {
        Results.ignore(
                page(range, 0, PAGE_KEYS, new ArrayList<>())
                        .whenComplete((copied, thrown) -> {
                            if (thrown == null) {
                                show(copied);
                            } else {
                                onFailure(thrown);
                            }
                        }));
    }

    private record Copy(List<KeyValue> keyValues, long revision) {}

    /// Reads the remaining pages, all at the revision of the first.
    @SuppressWarnings("FutureReturnValueIgnored") // The nested future is flattened.
    private CompletableFuture<Copy> page(
            KeyRange rest, long revision, int limit, List<KeyValue> keyValues) {
        return keys.range(RangeQuery.of(rest).at(revision).limit(limit))
                .handle((page, thrown) -> {
                    if (thrown != null) {
                        return limit > 1 && FailureCauses.isCall(thrown, FailureReason.TOO_LARGE)
                                ? page(rest, revision, Math.max(1, limit / 8), keyValues)
                                : CompletableFuture.<Copy>failedFuture(thrown);
                    }
                    keyValues.addAll(page.keyValues());
                    var of = revision == 0 ? page.origin().revision() : revision;
                    if (!page.more()) {
                        return CompletableFuture.completedFuture(new Copy(keyValues, of));
                    }
                    var next = keyValues.get(keyValues.size() - 1).key().concat(KeyRange.ZERO);
                    return page(new KeyRange(next, range.end()), of, limit, keyValues);
                })
                .thenCompose(copy -> copy);
    }

    private void show(Copy copy) {
        if (end.isDone()) {
            return;
        }
        Listeners.call(
                callContext.runtime(),
                all -> listener.onSnapshot(all, copy.revision),
                copy.keyValues);
        var next = keys.watchAfter(range, copy.revision, listener::onChanges);
        synchronized (this) {
            failureCount = 0;
            watch = next;
        }
        Results.ignore(next.end().whenComplete((nothing, thrown) -> onEnd(thrown)));
        if (end.isDone()) {
            next.close();
        }
        begin.complete(null);
    }

    /// Unlike the changes of one revision, a snapshot can be read in pages.
    private void onEnd(@Nullable Throwable thrown) {
        if (thrown != null && FailureCauses.isCall(thrown, FailureReason.TOO_LARGE)) {
            callContext.runtime().startAfter(pauseNanos(), this::copy);
        } else if (thrown != null) {
            onFailure(thrown);
        }
    }

    /// The first snapshot must arrive within the client's timeout. After that, retries are
    /// unlimited.
    private void onFailure(Throwable thrown) {
        var cause = FailureCauses.of(thrown);
        var passes =
                cause instanceof CallFailure failure
                        && (failure.reason() == FailureReason.COMPACTED
                                || failure.reason() == FailureReason.CLUSTER_CHANGED
                                || (begin.isDone() && failure.reason().isTransient()));
        if (end.isDone() || !passes) {
            fail(cause);
            return;
        }
        callContext.runtime().startAfter(pauseNanos(), this::copy);
    }

    private synchronized long pauseNanos() {
        var backoff = callContext.options().backoff();
        return backoff.nanos(failureCount++, callContext.runtime().random());
    }

    private void fail(Throwable cause) {
        begin.completeExceptionally(cause);
        end.completeExceptionally(cause);
    }
}
