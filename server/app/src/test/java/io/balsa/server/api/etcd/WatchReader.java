package io.balsa.server.api.etcd;

import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A client's watch stream, which reads only on demand.
public final class WatchReader implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 60;

    private final BlockingQueue<WatchResponse> arrived = new LinkedBlockingQueue<>();
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private final CompletableFuture<ClientCallStreamObserver<WatchRequest>> call =
            new CompletableFuture<>();
    private final StreamObserver<WatchRequest> requests;

    public WatchReader(Channel channel) {
        this(WatchGrpc.newStub(channel));
    }

    /// @param stub may add headers
    WatchReader(WatchGrpc.WatchStub stub) {
        requests = stub.watch(new Responses());
    }

    /// Creates a watch, and returns the response.
    public WatchResponse create(WatchCreateRequest.Builder request) throws InterruptedException {
        send(WatchRequest.newBuilder().setCreateRequest(request));
        return next();
    }

    void cancel(long id) {
        var cancel = WatchRequest.newBuilder();
        cancel.getCancelRequestBuilder().setWatchId(id);
        send(cancel);
    }

    void requestProgress() {
        send(
                WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance()));
    }

    void send(WatchRequest.Builder request) {
        requests.onNext(request.build());
    }

    /// The next response.
    public WatchResponse next() throws InterruptedException {
        call.join().request(1);
        var next = arrived.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError(
                    end.isDone() ? "the stream has ended: " + end.join() : "no response in time");
        }
        return next;
    }

    /// The next events, as many as `count`, or a few more that came with them.
    List<Event> events(int count) throws InterruptedException {
        var events = new ArrayList<Event>();
        while (events.size() < count) {
            events.addAll(next().getEventsList());
        }
        return events;
    }

    /// The status with which the stream ends.
    Status end() throws Exception {
        call.join().request(1);
        return end.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        call.join().cancel("no longer interested", null);
    }

    private final class Responses implements ClientResponseObserver<WatchRequest, WatchResponse> {
        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            stream.disableAutoRequestWithInitial(0);
            call.complete(stream);
        }

        @Override
        public void onNext(WatchResponse response) {
            arrived.add(response);
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }
}
