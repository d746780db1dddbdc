package io.balsa.server.api.etcd;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.api.binding.EncodedRequest;
import io.balsa.server.api.binding.LargeMessageSender;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.watch.EventBatch;
import io.balsa.server.kernel.watch.WatchHub;
import io.balsa.server.kernel.watch.WatchStream;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;
import io.balsa.server.kernel.watch.Watcher;
import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.grpc.MessageBatches;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.server.port.large.MessageSink;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.Reason;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Sends the responses of one stream of watches, and reads its requests.
///
/// While a client does not read responses, the server does not read its requests. So the memory for
/// a slow client is limited.
///
/// The events of a large revision are sent by workers. Meanwhile the stream is not ready, so its
/// watches pause, and the few other responses are held back.
final class WatchCall implements WatchClient {
    /// A larger request is charged to its stream's memory budget until the next one arrives.
    private static final int UNCHARGED_BYTES = 1 << 10;

    /// The smallest possible key.
    private static final Bytes FIRST_KEY = Bytes.owning(new byte[1]);

    private static final Status NO_MEMORY =
            Status.UNAVAILABLE.withDescription(
                    "balsa: there was no memory for the next events within"
                            + " the response timeout: use another member");

    private final ServerCall<?, EncodedResponse> call;
    private final WatchResponses responses;
    private final WatchHub hub;
    private final Call caller;
    private final MessageSink sink;
    private final long timeoutNanos;

    /// Sends the responses; null if the client is in this process.
    private final @Nullable MessageBatches batches;

    /// Whether the hub must be notified when the connection becomes ready.
    private volatile boolean isPaused;

    /// Whether the next request must be read when the connection becomes ready.
    private final AtomicBoolean isRequestPaused = new AtomicBoolean();

    private final AtomicBoolean isClosed = new AtomicBoolean();

    private volatile boolean isSendingLarge;
    private volatile boolean awaitsMemory;

    /// The responses that follow the large one. Only the hub's thread uses it.
    private final List<EncodedResponse> heldBack = new ArrayList<>();

    private @Nullable WatchStream stream;

    /// @param timeoutNanos how long the client may take nothing of a large response
    WatchCall(
            ServerCall<?, EncodedResponse> call,
            Call caller,
            WatchResponses responses,
            WatchHub hub,
            long timeoutNanos) {
        this.call = call;
        this.caller = caller;
        this.responses = responses;
        this.hub = hub;
        this.timeoutNanos = timeoutNanos;
        this.batches = MessageBatches.of(caller.memory(), this::resumeIfReady);
        this.sink = GrpcCalls.sink(call, caller.memory());
    }

    /// Starts serving the call. Each of its requests goes through the pipeline.
    ServerCall.Listener<EncodedRequest<WatchRequest>> begin(Pipeline pipeline) {
        var connection = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        var opened =
                hub.open(
                        this,
                        caller.owner(),
                        connection == null ? this : connection,
                        caller::checkWatch);
        stream = opened;
        call.sendHeaders(new Metadata());
        call.request(1);
        return new Requests(opened, pipeline);
    }

    @Override
    public boolean isReady() {
        if (!isPaused
                && !isSendingLarge
                && !awaitsMemory
                && (batches == null ? call.isReady() : !batches.isSlow())) {
            return true;
        }
        isPaused = true;
        return canResume();
    }

    /// Many streams may want a copy of a large value at once. They take turns.
    @Override
    public boolean isReadyFor(long bytes) {
        if (!isReady()) {
            return false;
        }
        var memory = caller.prepayResponse(bytes);
        if (memory != null) {
            awaitsMemory = true;
            isPaused = true;
            var _ =
                    caller.runtime()
                            .scheduler()
                            .completeOnTimeout(memory, false, timeoutNanos)
                            .thenAcceptAsync(this::onMemory, caller.executor());
        }
        return memory == null;
    }

    private void onMemory(boolean isInTime) {
        if (isInTime) {
            awaitsMemory = false;
            resumeIfReady();
        } else {
            close(NO_MEMORY);
        }
    }

    private void refund() {
        var budget = caller.memory().budget(Account.RESPONSES);
        if (budget != null && !isSendingLarge) {
            budget.refund();
        }
    }

    private boolean canResume() {
        return !isSendingLarge
                && !awaitsMemory
                && (batches == null ? call.isReady() : batches.hasCaughtUp());
    }

    /// The connection is ready again, or some responses were sent.
    private void resumeIfReady() {
        if (canResume()) {
            if (isPaused && stream != null) {
                isPaused = false;
                stream.resume();
            }
            readNext();
        }
    }

    @Override
    public void onRequestDone() {
        isRequestPaused.set(true);
        if (isReady()) {
            readNext();
        }
    }

    /// Reads the next request, unless that has already happened.
    private void readNext() {
        if (isRequestPaused.compareAndSet(true, false)) {
            call.request(1);
        }
    }

    @Override
    public void onCreated(long watchId, long revision) {
        send(revision, WatchResponse.newBuilder().setWatchId(watchId).setCreated(true));
    }

    @Override
    public void onRejected(String reason, long revision) {
        send(
                revision,
                WatchResponse.newBuilder()
                        .setWatchId(WatchStream.ALL)
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(reason));
    }

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        if (events.isLarge(watcher.options().previous())) {
            sendLarge(responses.ofLarge(revision, watcher, events), events);
        } else {
            responses.of(revision, watcher, events).forEach(this::send);
        }
    }

    /// After a failure the stream never becomes ready again, so no event is skipped.
    private void sendLarge(Iterator<LazyMessage> messages, EventBatch events) {
        isSendingLarge = true;
        sendBatch();
        if (isClosed.get() || (batches != null && batches.isRejected())) {
            return;
        }
        try {
            events.retain(sink::reserve);
        } catch (StatusException full) {
            close(full.getStatus());
            return;
        }
        var _ =
                new LargeMessageSender(caller, sink, messages, timeoutNanos)
                        .start()
                        .whenComplete((_, failure) -> {
                            events.release();
                            if (failure == null) {
                                requireNonNull(stream).execute(this::onLargeSent);
                            } else {
                                close(EtcdErrors.exception(failure).getStatus());
                            }
                        });
    }

    private void onLargeSent() {
        isSendingLarge = false;
        refund();
        heldBack.forEach(this::send);
        heldBack.clear();
        resumeIfReady();
    }

    @Override
    public void onProgress(long watchId, long revision) {
        send(revision, WatchResponse.newBuilder().setWatchId(watchId));
    }

    @Override
    public void onCancelled(long watchId, String reason, long revision) {
        send(
                revision,
                WatchResponse.newBuilder()
                        .setWatchId(watchId)
                        .setCanceled(true)
                        .setCancelReason(reason));
    }

    @Override
    public void onCompacted(long watchId, long compactedRevision) {
        send(
                0,
                WatchResponse.newBuilder()
                        .setWatchId(watchId)
                        .setCanceled(true)
                        .setCompactRevision(compactedRevision));
    }

    @Override
    public void onFailed(RequestFailure failure) {
        sendBatch();
        close(EtcdErrors.of(failure));
    }

    @Override
    public void onStopped() {
        sendBatch();
        close(EtcdErrors.SERVER_STOPPED);
    }

    private void sendBatch() {
        if (batches != null) {
            batches.send();
        }
    }

    /// The watches end at once, although a slow client may never read the reason.
    private void close(Status reason) {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        if (stream != null) {
            stream.close();
        }
        call.close(reason, new Metadata());
    }

    private void send(long revision, WatchResponse.Builder response) {
        send(responses.of(revision, response));
    }

    private void send(EncodedResponse response) {
        if (isClosed.get()) {
            return;
        }
        if (isSendingLarge) {
            heldBack.add(response);
            return;
        }
        if (batches == null) {
            call.sendMessage(response);
            return;
        }
        if (batches.add(response.parts())) {
            hub.atEndOfTurn(() -> {
                batches.send();
                refund();
            });
        }
    }

    /// Receives the client's requests.
    private final class Requests extends ServerCall.Listener<EncodedRequest<WatchRequest>> {
        private final WatchStream stream;
        private final Pipeline pipeline;

        /// Whether the request in progress creates a watch. The next request is read only after it.
        private volatile boolean isCreating;

        Requests(WatchStream stream, Pipeline pipeline) {
            this.stream = stream;
            this.pipeline = pipeline;
        }

        @Override
        public void onMessage(EncodedRequest<WatchRequest> message) {
            isCreating = false;
            if (!caller.memory().stayOpen(message.size() > UNCHARGED_BYTES ? message.size() : 0)) {
                onFailure(
                        RequestFailure.dropped(
                                Reason.OVERLOADED,
                                "too many large stream requests are in progress"));
                return;
            }

            var _ =
                    pipeline.serve(caller, message, () -> request(message.decode()))
                            .whenComplete((_, failure) -> {
                                if (failure != null) {
                                    onFailure(failure);
                                }
                            });
        }

        private Request<Boolean> request(WatchRequest request) {
            return switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST ->
                        submit(() -> stream.cancel(request.getCancelRequest().getWatchId()));
                case PROGRESS_REQUEST -> submit(stream::requestProgress);
                case REQUESTUNION_NOT_SET -> submit(() -> call.request(1));
            };
        }

        private static Request<Boolean> submit(Runnable toHub) {
            return Request.immediate(() -> {
                toHub.run();
                return true;
            });
        }

        /// As in etcd, a watch that is not permitted leaves the stream open.
        private void onFailure(Throwable failure) {
            var problem = RequestFailure.problem(failure);
            if (isCreating && problem != null) {
                stream.reject(problem);
            } else {
                // Clients resume their watches after UNAVAILABLE, but give up after other errors.
                var status = EtcdErrors.exception(failure).getStatus();
                close(
                        status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                                ? Status.UNAVAILABLE.withDescription(status.getDescription())
                                : status);
            }
        }

        private Request<Boolean> create(WatchCreateRequest request) {
            isCreating = true;
            var key = request.getKey().isEmpty() ? FIRST_KEY : bytes(request.getKey());
            var filters = request.getFiltersList();
            var options =
                    new WatchOptions(
                            new KeyRange(key, bytes(request.getRangeEnd())),
                            request.getStartRevision(),
                            Filter.of(
                                    filters.contains(FilterType.NOPUT),
                                    filters.contains(FilterType.NODELETE)),
                            request.getPrevKv(),
                            request.getProgressNotify(),
                            request.getFragment());
            var id = request.getWatchId();
            return submit(() -> stream.create(options, id))
                    .requiring(PermissionCheck.toRead(options.keys()))
                    .loggedAs(AuditEvent.read("watch", options.keys()));
        }

        @Override
        public void onReady() {
            if (batches == null) {
                resumeIfReady();
            }
        }

        /// The client sends no more requests. Its watches continue until it disconnects.
        @Override
        public void onHalfClose() {}

        @Override
        public void onCancel() {
            caller.cancel();
            stream.close();
        }

        @Override
        public void onComplete() {
            caller.cancel();
            stream.close();
        }
    }
}
