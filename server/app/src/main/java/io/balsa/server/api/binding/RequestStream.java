package io.balsa.server.api.binding;

import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.wire.v1.Reason;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Responds to each request of a stream, in order. The first failure ends the stream.
///
/// It keeps reading while earlier requests are in progress. Its memory is bounded: it stops reading
/// when too many are pending or their [RequestMemory] is exhausted.
final class RequestStream<Q, A> implements StreamObserver<EncodedRequest<Q>> {
    /// The bytes that every stream may hold without a reservation.
    private static final int FREE_BYTES = 2 << 10;

    private static final int RESERVED_STEP_BYTES = 16 << 10;

    /// The approximate memory of a request in progress: a fixed overhead, plus a multiple of its
    /// encoded size.
    private static final int REQUEST_BYTES = 600;

    private static final int BYTES_PER_BYTE = Long.BYTES;

    private final RequestMemory memory;
    private final ServerCallStreamObserver<A> client;
    private final Function<EncodedRequest<Q>, CompletableFuture<A>> service;
    private final int waitingMax;
    private final Function<Throwable, StatusException> errors;

    // Guarded by this.
    private final Queue<Waiting<A>> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long reservedBytes;
    private boolean isRequestPaused;
    private int resumeAt;
    private boolean isHalfClosed;
    private boolean isDone;

    private record Waiting<A>(long bytes, CompletableFuture<A> result) {}

    RequestStream(
            Call call,
            ServerCallStreamObserver<A> client,
            Function<EncodedRequest<Q>, CompletableFuture<A>> service,
            int waitingMax,
            Function<Throwable, StatusException> errors) {
        this.memory = call.memory();
        this.client = client;
        this.service = service;
        this.waitingMax = waitingMax;
        this.errors = errors;
        client.disableAutoRequest();
        client.setOnCancelHandler(call::cancel);
        call.onCancel(this::end);
        client.setOnReadyHandler(this::sendCompleted);
        client.request(1);
    }

    @Override
    public void onNext(EncodedRequest<Q> request) {
        var bytes = REQUEST_BYTES + (long) BYTES_PER_BYTE * request.size();
        var hasMemory = reserve(bytes);
        if (!hasMemory && bytes > FREE_BYTES) {
            end();
            client.onError(errors.apply(overloaded()));
            return;
        }
        var result = service.apply(request);
        synchronized (this) {
            waiting.add(new Waiting<>(bytes, result));
            isRequestPaused = !hasMemory || waiting.size() >= waitingMax;
            resumeAt = waiting.size() / 2;
            if (!isRequestPaused) {
                client.request(1);
            }
        }
        var _ = result.whenComplete((_, _) -> sendCompleted());
    }

    private static RequestFailure overloaded() {
        return RequestFailure.rejected(
                Reason.OVERLOADED,
                "too many stream requests are pending or have unread responses:"
                        + " send fewer at a time, or use another member");
    }

    /// Reserves memory for a request until its response is sent. A client may send many requests
    /// and never read the responses.
    private synchronized boolean reserve(long bytes) {
        waitingBytes += bytes;
        if (waitingBytes <= FREE_BYTES + reservedBytes) {
            return true;
        }
        var hasMemory = memory.stayOpen(waitingBytes + RESERVED_STEP_BYTES);
        reservedBytes = hasMemory ? waitingBytes + RESERVED_STEP_BYTES : reservedBytes;
        return hasMemory;
    }

    private void release(long bytes) {
        waitingBytes -= bytes;
        if (waitingBytes == 0 && reservedBytes > 0) {
            reservedBytes = 0;
            memory.stayOpen(0);
        }
    }

    /// Sends the completed responses, up to the first pending one.
    private synchronized void sendCompleted() {
        while (!isDone && client.isReady()) {
            var next = waiting.peek();
            if (next == null || !next.result().isDone()) {
                break;
            }
            waiting.remove();
            release(next.bytes());
            send(next);
        }
        if (isDone) {
            return;
        }
        if (isRequestPaused && waiting.size() <= resumeAt) {
            isRequestPaused = false;
            client.request(1);
        }
        if (isHalfClosed && waiting.isEmpty()) {
            isDone = true;
            client.onCompleted();
        }
    }

    private void send(Waiting<A> next) {
        try {
            client.onNext(next.result().getNow(null));
        } catch (RuntimeException failure) {
            end();
            client.onError(errors.apply(failure));
        }
    }

    private synchronized void end() {
        isDone = true;
        waiting.clear();
    }

    @Override
    public void onError(@Nullable Throwable cancelled) {
        end();
    }

    @Override
    public void onCompleted() {
        synchronized (this) {
            isHalfClosed = true;
        }
        sendCompleted();
    }
}
