package io.balsa.server.api.gateway;

import static java.util.Objects.requireNonNull;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.server.api.gateway.InProcessCall.Service;
import io.balsa.server.api.gateway.ResponseWriter.JsonEncoding;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpResponse.StreamedBody;
import io.balsa.server.port.large.MessagePieces.Piece;
import io.balsa.server.port.large.MessageSink;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBufUtil;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/// The HTTP response to a server-streaming call. Each message is one line, such as
/// `{"result":{"created":true}}`, and one chunk, because some clients parse each chunk separately.
/// Only a message that is too large to hold in memory takes several chunks. A unary call with such
/// a response uses this class too.
///
/// The HTTP status is sent with the first message, so a call that fails immediately gets the status
/// of its error.
final class ResponseStream<A> implements InProcessCall.Client<A>, StreamedBody, MessageSink {
    private static final RateLimitedLog UNEXPECTED =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(ResponseStream.class));

    /// The backlog of unencoded messages at which the service must wait.
    private static final int PENDING_BYTES_MAX = 64 << 10;

    /// Clients retry a stream after `UNAVAILABLE`, but give up after other failures.
    private static final Status NO_MEMORY =
            Status.UNAVAILABLE.withDescription(
                    "the unread responses of this client exceed its share of the member's memory:"
                            + " retry later, or use another member");

    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

    /// Completes once the response head has been written.
    private final CompletableFuture<Output> body = new CompletableFuture<>();

    private final ResponseWriter<A> writer;
    private final JsonEncoding encoding;
    private final CallerContext caller;
    private final HttpConnection connection;
    private final AtomicLong pendingBytes = new AtomicLong();
    private volatile boolean isServiceWaiting;
    private volatile boolean hasPieces;
    private volatile @Nullable Service service;

    /// The tail of the chain of send steps, which run one after the other.
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /// Completes when the latest piece of a large message has been written, and there is capacity.
    private volatile CompletableFuture<Boolean> pieceTaken =
            CompletableFuture.completedFuture(true);

    private volatile BiConsumer<ByteBuffer, Runnable> receiver = (_, _) -> {};

    // Used by these steps only.
    private boolean isDone;
    private boolean isWithinMessage;

    ResponseStream(
            ResponseWriter<A> writer,
            JsonEncoding encoding,
            CallerContext caller,
            HttpConnection connection) {
        this.encoding = encoding;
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

    /// Responds at once. `messages` takes what [#receive] gets.
    void switchToWebSocket(BiConsumer<ByteBuffer, Runnable> messages) {
        receiver = messages;
        response.complete(new HttpResponse(101, Map.of(), ByteBuffer.allocate(0), this));
    }

    @Override
    public void receive(ByteBuffer message, Runnable next) {
        receiver.accept(message, next);
    }

    /// Ends the call on the client's side.
    void reject(Status status) {
        onEnd(status);
        requireNonNull(service).cancel();
    }

    /// The connection has closed, so the body is no longer needed.
    void onBodyLost() {
        body.cancel(false);
    }

    @Override
    public void onLost() {
        onBodyLost();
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
        var taken = pieceTaken;
        if (!taken.isDone() && hasCapacity()) {
            taken.complete(true);
        }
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
                    var line = encoding.enclose(caller.await(writer.json(message, caller)));
                    release.run();
                    if (!caller.await(body).write(line)) {
                        endWithoutMemory();
                    }
                    refund();
                    pendingBytes.addAndGet(-bytes);
                    onWritable();
                },
                release);
    }

    private void refund() {
        var budget = connection.memory().budget(Account.RESPONSES);
        if (budget != null) {
            budget.refund();
        }
    }

    @Override
    public MessageSink sink() {
        return this;
    }

    @Override
    public MessageEncoding encoding() {
        return encoding;
    }

    @Override
    public Runnable reserve(long bytes) throws StatusException {
        return connection.reserve().apply(bytes).orElseThrow(NO_MEMORY::asException);
    }

    @Override
    public CompletableFuture<?> write(Piece piece) {
        var chunk = ByteBuffer.wrap(ByteBufUtil.getBytes(piece.bytes()));
        piece.bytes().release();
        var taken = new CompletableFuture<Boolean>();
        hasPieces = true;
        response.complete(HttpResponse.streamed(200, "application/json", this));
        then(() -> {
            isWithinMessage = true;
            if (caller.await(body).write(chunk)) {
                isWithinMessage = !piece.isLast();
                pieceTaken = taken;
                onWritable();
            } else {
                endWithoutMemory();
            }
        });
        return taken;
    }

    /// Whether a large message has begun.
    boolean hasPieces() {
        return hasPieces;
    }

    private void endWithoutMemory() {
        requireNonNull(service).cancel();
        end(NO_MEMORY);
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
        if (isWithinMessage) {
            caller.await(body).abort();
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
                UNEXPECTED.unexpected("could not send a response as JSON", failure);
                end(CallErrorInterceptor.BUG);
            }
        }
    }
}
