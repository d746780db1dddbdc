package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.balsa.server.api.gateway.InProcessCall.Service;
import io.balsa.server.net.CallErrorInterceptor;
import io.balsa.server.net.UnexpectedErrorLog;
import io.balsa.server.net.http.HttpConnection;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.StreamedBody;
import io.balsa.server.service.request.CallerContext;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.RequestFailure;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/// The HTTP response to a server-streaming call. Each message is one line, such as
/// `{"result":{"created":true}}`, and one chunk, because some clients parse each chunk separately.
///
/// The HTTP status is sent with the first message, so a call that fails immediately gets the status
/// of its error.
final class ResponseStream<A> implements InProcessCall.Client<A>, StreamedBody {
    private static final UnexpectedErrorLog UNEXPECTED =
            new UnexpectedErrorLog(LoggerFactory.getLogger(ResponseStream.class));

    /// The backlog of unencoded messages at which the service must wait.
    private static final int PENDING_BYTES_MAX = 64 << 10;

    /// Clients retry a stream after `UNAVAILABLE`, but give up after other failures.
    private static final Status NO_MEMORY =
            Status.UNAVAILABLE.withDescription(
                    "unread responses have exhausted their memory budget"
                            + " (limits.response_heap_percent): retry later, or use another"
                            + " member");

    private static final byte[] BEFORE = "{\"result\":".getBytes(US_ASCII);
    private static final byte[] AFTER = "}\n".getBytes(US_ASCII);

    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

    /// Completes once the response head has been written.
    private final CompletableFuture<Output> body = new CompletableFuture<>();

    private final ResponseWriter<A> writer;
    private final CallerContext caller;
    private final HttpConnection connection;
    private final AtomicLong pendingBytes = new AtomicLong();
    private volatile boolean isServiceWaiting;
    private volatile @Nullable Service service;

    /// The tail of the chain of send steps, which run one after the other.
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /// Used by these steps only.
    private boolean isDone;

    ResponseStream(ResponseWriter<A> writer, CallerContext caller, HttpConnection connection) {
        this.connection = connection;
        this.caller = caller;
        this.writer = writer;
    }

    @Override
    public CompletionStage<HttpResponse> response() {
        return response;
    }

    @Override
    public void onStart(Service called) {
        service = called;
    }

    @Override
    public void begin(Output output) {
        body.complete(output);
    }

    /// The connection has closed, so the body is no longer needed.
    @Override
    public void onLost() {
        body.cancel(false);
        response.complete(GatewayErrors.response(Status.CANCELLED));
    }

    @Override
    public boolean isReady() {
        if (hasCapacity()) {
            return true;
        }
        isServiceWaiting = true;
        return hasCapacity();
    }

    private boolean hasCapacity() {
        return pendingBytes.get() < PENDING_BYTES_MAX
                && (!body.isDone() || body.isCancelled() || body.resultNow().isWritable());
    }

    @Override
    public void onWritable() {
        if (isServiceWaiting && hasCapacity()) {
            isServiceWaiting = false;
            requireNonNull(service).resume();
        }
    }

    /// A message is charged to the client while it waits to be encoded.
    @Override
    public void onMessage(A message) {
        var bytes = writer.size(message);
        pendingBytes.addAndGet(bytes);
        var release = connection.reserve().apply(bytes).orElse(null);
        if (release == null) {
            then(this::endWithoutMemory);
            return;
        }
        then(
                () -> {
                    response.complete(HttpResponse.streamed(200, "application/json", this));
                    var line = line(caller.await(writer.json(message, caller)));
                    release.run();
                    if (!caller.await(body).write(line)) {
                        endWithoutMemory();
                    }
                    pendingBytes.addAndGet(-bytes);
                    onWritable();
                },
                release);
    }

    private void endWithoutMemory() {
        requireNonNull(service).cancel();
        end(NO_MEMORY);
    }

    private static ByteBuffer line(byte[] message) {
        var line = ByteBuffer.allocate(BEFORE.length + message.length + AFTER.length);
        return line.put(BEFORE).put(message).put(AFTER).flip();
    }

    @Override
    public void onEnd(Status status) {
        then(() -> end(status));
    }

    private void end(Status status) {
        isDone = true;
        if (!response.isDone()) {
            response.complete(
                    status.isOk() ? HttpResponse.json(200, "") : GatewayErrors.response(status));
            return;
        }
        if (!status.isOk()) {
            caller.await(body).write(GatewayErrors.inStream(status));
        }
        caller.await(body).end();
    }

    private void then(Runnable step) {
        then(step, () -> {});
    }

    /// Keeps JSON encoding off the services' threads.
    ///
    /// @param cleanup runs even if the step is skipped or fails
    private synchronized void then(Runnable step, Runnable cleanup) {
        last =
                last.thenRunAsync(() -> run(step), caller.runtime().background())
                        .whenComplete((_, _) -> cleanup.run());
    }

    private void run(Runnable step) {
        if (isDone || body.isCancelled()) {
            return;
        }
        try {
            step.run();
        } catch (CancellationException _) {
            isDone = true; // The client has disconnected.
        } catch (RuntimeException failure) {
            requireNonNull(service).cancel();
            if (FailureCauses.of(failure) instanceof RequestFailure dropped) {
                end(GatewayErrors.dropped(dropped));
            } else {
                UNEXPECTED.log("could not send a response as JSON", failure);
                end(CallErrorInterceptor.BUG);
            }
        }
    }
}
