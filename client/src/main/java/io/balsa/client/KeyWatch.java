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

/// Receives changes of keys: each change once, in the order of revisions, and all changes of a
/// revision together.
///
/// If it loses its member, or the member loses its leader, the watch continues at another member.
/// The first member must answer within the client's deadline. After that, the watch retries without
/// a limit.
public final class KeyWatch implements AutoCloseable {
    private static final Target ANYONE = new Target.Anyone();

    private final CallContext callContext;
    private final Consumer<KeyChanges> listener;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final long startNanos;

    // What follows is guarded by this.
    private WatchQuery rest;
    private @Nullable ClientCall<WatchRequest, WatchResponse> call;
    private @Nullable StreamObserver<WatchRequest> requests;
    private boolean hasBegun;
    private int failedTries;

    private KeyWatch(CallContext callContext, WatchQuery query, Consumer<KeyChanges> listener) {
        this.callContext = callContext;
        this.startNanos = callContext.runtime().nanoTime();
        this.rest = query;
        this.listener = listener;
    }

    static KeyWatch start(
            CallContext callContext, WatchQuery query, Consumer<KeyChanges> listener) {
        var watch = new KeyWatch(callContext, query, listener);
        watch.attempt(callContext.endpointSelector().home());
        return watch;
    }

    /// Ends when the watch does: with nothing when it was closed, otherwise with a [CallFailure].
    /// Of [FailureReason#COMPACTED] it is when changes that would have to be shown next are no
    /// longer known: then read the keys, and watch from the revision of that answer on.
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /// Asks up to which revision there are no further changes. There may be no answer if the watch
    /// loses its member: then ask again.
    public synchronized void requestProgress() {
        if (requests == null || end.isDone()) {
            return;
        }
        var request = WatchProgressRequest.getDefaultInstance();
        try {
            requests.onNext(WatchRequest.newBuilder().setProgressRequest(request).build());
        } catch (IllegalStateException lost) {
            // It is on its way to another member.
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

    /// A member that is frozen or cut off gets no longer than for any other call.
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
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(rest.onWire()).build());
        call = opened;
        var patience = callContext.options().attemptTimeout().toNanos();
        callContext
                .runtime()
                .startAfter(
                        patience,
                        () -> {
                            if (!responses.hasAnswered) {
                                opened.cancel("no answer in time", null);
                            }
                        });
    }

    private synchronized WatchQuery rest() {
        return rest;
    }

    /// Whoever has seen a response goes on behind it.
    private synchronized void goOnBehind(WatchResponse response) {
        if (!response.getCreated()) { // A member may accept a watch and then have no room for it.
            failedTries = 0;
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
        var next = callContext.endpointSelector().next(ANYONE, endpoint, failure);
        var delay = delay();
        if (!failure.reason().isTransient() || next == null || isTooLate(delay)) {
            end.completeExceptionally(failure);
        } else if (delay == 0) {
            attempt(next);
        } else {
            callContext.connections().hurry();
            callContext.runtime().startAfter(delay, () -> attempt(next));
        }
    }

    /// None before all members have been asked.
    private synchronized long delay() {
        failedTries++;
        var backoff = callContext.options().backoff();
        return callContext.endpointSelector().pauseNanos(ANYONE, failedTries, backoff);
    }

    private synchronized boolean isTooLate(long delay) {
        var passed = callContext.runtime().nanoTime() - startNanos;
        return !hasBegun && passed + delay > callContext.options().timeout().toNanos();
    }

    private final class Responses implements StreamObserver<WatchResponse> {
        private final Endpoint endpoint;
        private volatile boolean hasAnswered;

        Responses(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void onNext(WatchResponse response) {
            hasAnswered = true;
            if (end.isDone()) {
                return;
            }
            if (response.getCreated() && response.getCancelReason().startsWith("balsa: ")) {
                cancel(response.getCancelReason()); // It has no room, so onError asks the next one.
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
                callContext.endpointSelector().answered(ANYONE, endpoint);
            }
            if (!response.getCreated() || rest().startRevision() == 0) {
                show(response);
            }
            goOnBehind(response);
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
                            "%s: changes before revision %d are no longer known: they are compacted"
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
                            "%s: it ended the watch".formatted(endpoint),
                            false));
        }
    }
}
