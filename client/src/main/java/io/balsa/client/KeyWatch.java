package io.balsa.client;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.call.GrpcFailures;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A watch on keys. It delivers each change exactly once, in revision order, and never splits a
/// revision. Thread-safe.
///
/// If its member fails or loses its leader, the watch resumes on another member. It must be
/// established within the client's timeout. After that, it retries indefinitely.
public final class KeyWatch implements AutoCloseable {
    private static final Target ANY_MEMBER = new Target.AnyMember();

    private final CallContext callContext;
    private final Consumer<KeyChanges> listener;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final long startNanos;

    // The fields below are guarded by this.
    private WatchQuery rest;
    private @Nullable ClientCall<WatchRequest, WatchResponse> call;
    private @Nullable StreamObserver<WatchRequest> requests;
    private boolean hasBegun;
    private int failureCount;

    private KeyWatch(CallContext callContext, WatchQuery query, Consumer<KeyChanges> listener) {
        this.callContext = callContext;
        this.startNanos = callContext.runtime().nanoTime();
        this.rest = query;
        this.listener = listener;
    }

    static KeyWatch start(
            CallContext callContext, WatchQuery query, Consumer<KeyChanges> listener) {
        var watch = new KeyWatch(callContext, query, listener);
        watch.attempt(callContext.endpointSelector().preferred());
        return watch;
    }

    /// Completes when the watch ends: normally if it was closed, otherwise with a [CallFailure]. On
    /// [FailureReason#COMPACTED], the next changes are no longer stored: read the keys, and watch
    /// from the revision after that response.
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /// Requests a progress notification. It may be lost if the watch fails over to another member;
    /// request it again then.
    public synchronized void requestProgress() {
        if (requests == null || end.isDone()) {
            return;
        }
        var request = WatchProgressRequest.getDefaultInstance();
        try {
            requests.onNext(WatchRequest.newBuilder().setProgressRequest(request).build());
        } catch (IllegalStateException lost) {
            // The watch is failing over to another member.
        }
    }

    @Override
    public void close() {
        end.complete(null);
        cancel();
    }

    private void cancel() {
        cancel("the watch has ended");
    }

    private synchronized void cancel(String why) {
        if (call != null) {
            call.cancel(why, null);
        }
    }

    private void attempt(Endpoint endpoint) {
        try {
            open(endpoint);
        } catch (CallFailure closed) {
            end.completeExceptionally(closed);
        }
    }

    /// A hung or partitioned member gets the same attempt timeout as for any other call.
    private synchronized void open(Endpoint endpoint) {
        if (end.isDone()) {
            return;
        }
        var demanding = new Metadata();
        demanding.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        var channel = callContext.connections().to(endpoint);
        var opened =
                MetadataUtils.newAttachHeadersInterceptor(demanding)
                        .interceptCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT, channel);
        var responses = new Responses(endpoint);
        requests = ClientCalls.asyncBidiStreamingCall(opened, responses);
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(rest.toProto()).build());
        call = opened;
        var timeout = callContext.options().attemptTimeout().toNanos();
        callContext
                .runtime()
                .startAfter(
                        timeout,
                        () -> {
                            if (!responses.hasResponded) {
                                opened.cancel("timed out", null);
                            }
                        });
    }

    private synchronized WatchQuery rest() {
        return rest;
    }

    /// Advances the resume revision past a delivered response.
    private synchronized void advancePast(WatchResponse response) {
        if (!response.getCreated()) { // A member may accept a watch and then reject it for lack of
            // capacity.
            failureCount = 0;
        }
        hasBegun = true;
        var events = response.getEventsCount();
        if (events > 0) {
            rest = rest.from(response.getEvents(events - 1).getKv().getModRevision() + 1);
        } else if (!response.getCreated() || rest.startRevision() == 0) {
            var next = response.getHeader().getRevision() + 1;
            rest = rest.from(Math.max(rest.startRevision(), next));
        }
    }

    private void onFailure(Endpoint endpoint, CallFailure failure) {
        if (end.isDone()) {
            return;
        }
        if (callContext.connections().isClosed()) {
            end.completeExceptionally(
                    new CallFailure(FailureReason.CLOSED, "the client was closed", false));
            return;
        }
        var next = callContext.endpointSelector().next(ANY_MEMBER, endpoint, failure);
        var delay = delay();
        if (!failure.reason().isTransient() || next == null || isTooLate(delay)) {
            end.completeExceptionally(failure);
        } else if (delay == 0) {
            attempt(next);
        } else {
            callContext.connections().resetBackoff();
            callContext.runtime().startAfter(delay, () -> attempt(next));
        }
    }

    /// Zero until all members have been tried.
    private synchronized long delay() {
        failureCount++;
        var backoff = callContext.options().backoff();
        return callContext.endpointSelector().pauseNanos(ANY_MEMBER, failureCount, backoff);
    }

    private synchronized boolean isTooLate(long delay) {
        var passed = callContext.runtime().nanoTime() - startNanos;
        return !hasBegun && passed + delay > callContext.options().timeout().toNanos();
    }

    private final class Responses implements StreamObserver<WatchResponse> {
        private final Endpoint endpoint;
        private volatile boolean hasResponded;

        /// The member has cancelled the watch. What follows on the stream, such as its progress, is
        /// not about the watch.
        private boolean isCancelled;

        Responses(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void onNext(WatchResponse response) {
            hasResponded = true;
            if (end.isDone() || isCancelled) {
                return;
            }
            isCancelled = response.getCanceled();
            if (response.getCreated() && response.getCancelReason().startsWith("balsa: ")) {
                cancel(response.getCancelReason()); // The member is at capacity, so onError tries
                // the next one.
                return;
            }
            if (GrpcFailures.isLoginExpired(response.getCancelReason())) {
                cancel(response.getCancelReason()); // The next attempt logs in again.
                return;
            }
            if (response.getCanceled()) {
                end.completeExceptionally(reason(response));
                cancel();
                return;
            }
            if (response.getCreated()) {
                callContext.endpointSelector().onSuccess(ANY_MEMBER, endpoint);
            }
            if (!response.getCreated() || rest().startRevision() == 0) {
                show(response);
            }
            advancePast(response);
        }

        private void show(WatchResponse response) {
            try {
                listener.accept(KeyChanges.of(response));
            } catch (RuntimeException failure) {
                end.completeExceptionally(failure);
                cancel();
            }
        }

        private CallFailure reason(WatchResponse response) {
            var compacted = response.getCompactRevision();
            return compacted == 0
                    ? new CallFailure(
                            FailureReason.INVALID,
                            "%s: %s".formatted(endpoint, response.getCancelReason()),
                            false)
                    : new CallFailure(
                            FailureReason.COMPACTED,
                            "%s: changes before revision %d have been compacted"
                                    .formatted(endpoint, compacted),
                            false);
        }

        @Override
        public void onError(Throwable thrown) {
            onFailure(endpoint, GrpcFailures.of(thrown, endpoint, false));
        }

        @Override
        public void onCompleted() {
            onFailure(
                    endpoint,
                    new CallFailure(
                            FailureReason.STOPPED,
                            "%s: the member closed the watch".formatted(endpoint),
                            false));
        }
    }
}
