package io.balsa.server;

import static java.util.Objects.requireNonNull;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/// The client's end of a streaming call: pass it to an asynchronous stub. It reads only on demand,
/// like a slow client, and advances virtual time while it waits.
public class StreamReader<Q, A> implements ClientResponseObserver<Q, A>, AutoCloseable {
    private final VirtualMembers members;
    private final Queue<A> arrived = new ArrayDeque<>();

    @SuppressWarnings("NullAway.Init") // gRPC calls beforeStart() first.
    private ClientCallStreamObserver<Q> call;

    private boolean hasRequested;
    private @Nullable Status end;

    public StreamReader(VirtualMembers members) {
        this.members = members;
    }

    public void send(Q request) {
        call.onNext(request);
    }

    /// Tells the member that no more requests follow.
    public void halfClose() {
        call.onCompleted();
    }

    /// Waits for the next response.
    public A next() {
        awaitResponseOrEnd();
        if (arrived.isEmpty()) {
            throw new AssertionError("the stream has ended: " + end);
        }
        return arrived.remove();
    }

    /// Waits for the end of the stream, which no response may precede.
    public Status end() {
        awaitResponseOrEnd();
        if (!arrived.isEmpty()) {
            throw new AssertionError("the stream goes on: " + arrived.peek());
        }
        return requireNonNull(end);
    }

    /// Reads and discards responses until the stream ends.
    public Status skipToEnd() {
        while (end == null) {
            arrived.clear();
            awaitResponseOrEnd();
        }
        return requireNonNull(end);
    }

    /// Advances time, and returns whether the stream is still open and has no response to read.
    public boolean isSilentFor(Duration duration) {
        request();
        members.advance(duration);
        return arrived.isEmpty() && end == null;
    }

    private void awaitResponseOrEnd() {
        request();
        members.runUntil(() -> !arrived.isEmpty() || end != null);
    }

    private void request() {
        if (!hasRequested && arrived.isEmpty()) {
            hasRequested = true;
            call.request(1);
        }
    }

    /// Cancels the call.
    @Override
    public void close() {
        call.cancel("no longer interested", null);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> stream) {
        stream.disableAutoRequestWithInitial(0);
        call = stream;
    }

    @Override
    public void onNext(A response) {
        hasRequested = false;
        arrived.add(response);
    }

    @Override
    public void onError(Throwable failure) {
        end = Status.fromThrowable(failure);
    }

    @Override
    public void onCompleted() {
        end = Status.OK;
    }
}
