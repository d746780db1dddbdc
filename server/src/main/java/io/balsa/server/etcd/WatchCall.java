package io.balsa.server.etcd;

import static io.balsa.server.etcd.ByteStrings.bytes;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.Problem;
import io.balsa.server.port.MessageBatches;
import io.balsa.server.watch.EventBatch;
import io.balsa.server.watch.WatchClient;
import io.balsa.server.watch.WatchHub;
import io.balsa.server.watch.WatchOptions;
import io.balsa.server.watch.WatchOptions.Filter;
import io.balsa.server.watch.WatchStream;
import io.balsa.server.watch.Watcher;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// Sends the responses of one stream of watches, and reads its requests.
///
/// While a client does not read responses, the server does not read its requests. So the memory for
/// a slow client is limited.
final class WatchCall implements WatchClient {
    /// The smallest key there is.
    private static final Bytes FIRST_KEY = Bytes.owning(new byte[1]);

    private final ServerCall<WatchRequest, EncodedResponse> call;
    private final WatchResponses responses;
    private final WatchHub hub;

    /// Sends the responses; null if the client is in this process.
    private final @Nullable MessageBatches batches;

    /// Must the hub be told when the connection is ready?
    private volatile boolean isPaused;

    /// Must the next request be read when the connection is ready?
    private final AtomicBoolean isRequestPaused = new AtomicBoolean();

    private @Nullable WatchStream stream;

    private WatchCall(
            ServerCall<WatchRequest, EncodedResponse> call,
            WatchResponses responses,
            WatchHub hub) {
        this.call = call;
        this.responses = responses;
        this.hub = hub;
        this.batches = MessageBatches.of(call, this::goOn);
    }

    /// Starts to serve a call.
    ///
    /// @param objections of the client's permissions: see [WatchHub#open]
    /// @param upToDate no request is read before this completes
    static ServerCall.Listener<WatchRequest> begin(
            ServerCall<WatchRequest, EncodedResponse> call,
            WatchResponses responses,
            WatchHub hub,
            Function<KeyRange, @Nullable Problem> objections,
            CompletableFuture<?> upToDate) {
        var client = new WatchCall(call, responses, hub);
        var address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        var connection = address == null ? client : address;
        var stream = hub.open(client, connection, connection, objections);
        client.stream = stream;
        call.sendHeaders(new Metadata());
        var _ =
                upToDate.whenComplete((_, failure) -> {
                    if (failure == null) {
                        call.request(1);
                    } else {
                        client.close(EtcdErrors.exception(failure).getStatus());
                    }
                });
        return client.new Requests(stream);
    }

    @Override
    public boolean isReady() {
        if (!isPaused && (batches == null ? call.isReady() : !batches.isSlow())) {
            return true;
        }
        isPaused = true;
        return canResume();
    }

    private boolean canResume() {
        return batches == null ? call.isReady() : batches.hasCaughtUp();
    }

    /// The connection is ready again, or some responses were sent.
    private void goOn() {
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
    public void onRefused(String reason, long revision) {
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
        responses.of(revision, watcher, events).forEach(this::send);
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
    public void onStopped() {
        close(EtcdErrors.SERVER_STOPPED);
    }

    private void close(Status reason) {
        if (batches == null) {
            call.close(reason, new Metadata());
        } else {
            batches.send();
            batches.close(reason);
        }
    }

    private void send(long revision, WatchResponse.Builder response) {
        send(responses.of(revision, response));
    }

    private void send(EncodedResponse response) {
        if (batches == null) {
            call.sendMessage(response);
            return;
        }
        if (batches.add(response.parts())) {
            hub.atEndOfTurn(batches::send);
        }
    }

    /// Receives the client's requests.
    private final class Requests extends ServerCall.Listener<WatchRequest> {
        private final WatchStream stream;

        Requests(WatchStream stream) {
            this.stream = stream;
        }

        @Override
        public void onMessage(WatchRequest request) {
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> stream.requestProgress();
                case REQUESTUNION_NOT_SET -> call.request(1);
            }
        }

        private void create(WatchCreateRequest request) {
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
            stream.create(options, request.getWatchId());
        }

        @Override
        public void onReady() {
            if (batches == null) {
                goOn();
            }
        }

        /// The client sends no more requests. Its watches continue until it disconnects.
        @Override
        public void onHalfClose() {}

        @Override
        public void onCancel() {
            stream.close();
        }

        @Override
        public void onComplete() {
            stream.close();
        }
    }
}
