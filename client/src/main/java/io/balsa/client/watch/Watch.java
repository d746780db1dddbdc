package io.balsa.client.watch;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchResponse;

import java.util.concurrent.CompletableFuture;

/// One watch and its position, across all the streams that serve it. The public methods are
/// thread-safe.
public final class Watch {
    private final WatchMultiplexer multiplexer;
    private final WatchCreateRequest request;
    private final Backlog backlog;
    private final long startNanos;

    /// The first revision that it has not received; 0 until a member has said where "now" is.
    private long next;

    /// A revision that the cluster is known to have had. Unlike [#next], it is never in the future.
    private long seen;

    private boolean hasBegun;
    private long clusterId;
    private boolean isPaused;
    private boolean wantsProgress;
    private int rejectionCount;

    Watch(WatchMultiplexer multiplexer, WatchCreateRequest request, Backlog backlog, long seen) {
        this.seen = seen;
        this.multiplexer = multiplexer;
        this.request = request;
        this.backlog = backlog;
        this.next = request.getStartRevision();
        this.startNanos = multiplexer.callContext().runtime().nanoTime();
        Results.ignore(backlog.end().whenComplete((nothing, failure) -> run(this::onEnd)));
    }

    private void onEnd() {
        backlog.clear();
        multiplexer.remove(this);
    }

    /// Completes normally when it is closed, or else with a failure after the last delivery.
    public CompletableFuture<Void> end() {
        return backlog.end().copy();
    }

    /// Lets the listener receive this many more responses.
    public void request(long count) {
        run(() -> backlog.request(count));
    }

    /// Requests a progress notification, until one arrives.
    public void requestProgress() {
        run(this::wantProgress);
    }

    public void close() {
        backlog.close();
    }

    private void run(Runnable step) {
        multiplexer.executor().execute(step);
    }

    void wantProgress() {
        wantsProgress = true;
        multiplexer.requestProgress(this);
    }

    boolean wantsProgress() {
        return wantsProgress;
    }

    long next() {
        return next;
    }

    boolean isPaused() {
        return isPaused;
    }

    WatchCreateRequest createRequest(long startRevision) {
        return request.toBuilder().setStartRevision(startRevision).setFragment(true).build();
    }

    /// A member has accepted it. Revisions mean nothing in another cluster, such as one that was
    /// restored from a backup.
    void onCreated(ResponseHeader header) {
        if (hasBegun && header.getClusterId() != clusterId) {
            fail(
                    new CallFailure(
                            FailureReason.CLUSTER_CHANGED,
                            "cluster %x has replaced cluster %x: read the keys again"
                                    .formatted(header.getClusterId(), clusterId),
                            false));
            return;
        }
        hasBegun = true;
        clusterId = header.getClusterId();
        rejectionCount = 0;
        if (header.getRevision() < seen) {
            checkCluster(seen);
        }
        seen = Math.max(seen, header.getRevision());
        if (next == 0) {
            onProgress(header);
        }
    }

    /// Either the member lags, or the cluster has lost writes but kept its id, as etcd does in a
    /// restore. A linearizable read tells which.
    private void checkCluster(long expected) {
        var callContext = multiplexer.callContext();
        var read =
                CallRequest.anyMember(
                        KVGrpc.getTxnMethod(), TxnRequest.getDefaultInstance(), RetryPolicy.READ);
        Results.ignore(
                callContext
                        .call(read, callContext.options().timeout())
                        .whenCompleteAsync(
                                (response, thrown) -> {
                                    if (thrown == null) {
                                        onChecked(response.getHeader().getRevision(), expected);
                                    } else if (FailureCauses.isTransient(thrown)
                                            && !backlog.end().isDone()) {
                                        checkCluster(expected);
                                    }
                                },
                                multiplexer.executor()));
    }

    private void onChecked(long latest, long expected) {
        if (latest < expected) {
            fail(
                    new CallFailure(
                            FailureReason.CLUSTER_CHANGED,
                            "the cluster has gone back from revision %d to %d: read the keys again"
                                    .formatted(expected, latest),
                            false));
        }
    }

    /// @param response has the events of whole revisions
    void onEvents(WatchResponse response) {
        next = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() + 1;
        seen = Math.max(seen, next - 1);
        deliver(response);
    }

    /// Returns false if the watch is ahead of the notification, which then tells nothing.
    boolean onProgress(ResponseHeader header) {
        if (header.getRevision() + 1 < next) {
            return false;
        }
        next = header.getRevision() + 1;
        seen = Math.max(seen, next - 1);
        deliver(WatchResponse.newBuilder().setHeader(header).build());
        return true;
    }

    void onProgressServed() {
        wantsProgress = false;
    }

    private void deliver(WatchResponse response) {
        if (!backlog.add(response)) {
            isPaused = true;
            multiplexer.detach(this);
            backlog.whenEmpty(() -> run(this::resume));
        }
    }

    private void resume() {
        isPaused = false;
        multiplexer.attach(this);
    }

    /// The member has no capacity for it now.
    void onRejected(CallFailure overloaded) {
        var callContext = multiplexer.callContext();
        var backoff = callContext.options().backoff();
        var delay = backoff.nanos(rejectionCount++, callContext.runtime().random());
        endUnlessRetried(overloaded, delay);
        multiplexer.executor().executeAfter(delay, () -> multiplexer.attach(this));
    }

    /// A watch must be established within the client's timeout. After that, it retries
    /// indefinitely.
    void endUnlessRetried(CallFailure failure, long delayNanos) {
        var callContext = multiplexer.callContext();
        var retryAge = callContext.runtime().nanoTime() - startNanos + delayNanos;
        var isTooLate = !hasBegun && retryAge > callContext.options().timeout().toNanos();
        if (isTooLate || !failure.reason().isTransient()) {
            fail(failure);
        }
    }

    /// Ends it once the listener has received the backlog.
    void fail(CallFailure failure) {
        multiplexer.remove(this);
        backlog.fail(failure);
    }

    /// Ends it without the backlog.
    void abort(CallFailure failure) {
        multiplexer.remove(this);
        backlog.abort(failure);
    }
}
