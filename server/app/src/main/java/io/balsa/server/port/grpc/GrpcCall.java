package io.balsa.server.port.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;

import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.runtime.memory.Payer;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.http2.Http2Handler.Http2Exchange;
import io.balsa.server.port.http2.Http2Output;
import io.balsa.server.port.http2.Http2Output.Data;
import io.balsa.server.port.large.GrpcEncoding;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/// One gRPC call on an HTTP/2 stream, as its service sees it.
///
/// ## Threads
///
/// The event loop receives the request and calls the service's listener, never while it holds this
/// object's lock. The service may respond from any thread: it encodes its messages there, and
/// queues them in [Http2Output]. The lock only orders those frames, so that none follows the
/// trailers.
///
/// ## How a call ends
///
/// The service closes it, the port fails it (a malformed message, a limit, a timeout), or the
/// client cancels it. In the last two cases the service is told at once, and whatever it still
/// sends is dropped. The request of a unary call still stays reserved until its service has closed
/// it. Otherwise a client could fill the heap by cancelling one write after another.
final class GrpcCall<Q, A> extends ServerCall<Q, A> implements Http2Exchange, RequestMemory {
    /// The unsent bytes at which a stream applies backpressure to its service.
    private static final int UNSENT_BYTES_MAX = 128 << 10;

    private static final int MESSAGES_PER_TURN = 256;

    /// Rejections that a client can provoke indefinitely.
    private static final Set<Status.Code> REJECTIONS =
            EnumSet.of(
                    Status.Code.RESOURCE_EXHAUSTED,
                    Status.Code.INVALID_ARGUMENT,
                    Status.Code.UNAUTHENTICATED,
                    Status.Code.PERMISSION_DENIED,
                    Status.Code.UNIMPLEMENTED);

    private final GrpcConnection connection;
    private final Http2Output output;
    private final Http2Stream stream;
    private final MethodDescriptor<Q, A> method;
    private final Payer owner;
    private final CallMemory memory;
    private final GrpcDeframer deframer;
    private final CallCounts.Method counts;
    private final Context context;
    private final long beganNanos = System.nanoTime();
    private final long timeoutNanos;

    // Confined to the event loop.

    /// Null before the service has started, and once it has been told that the call is over.
    private @Nullable Listener<Q> listener;

    private long wantedMessages;
    private int windowBytes;
    private boolean isDelivering;
    private boolean isDeliveryDue;
    private long arrivingSinceNanos = beganNanos;
    private boolean isRequestEnded;
    private volatile boolean isHalfClosed;
    private @Nullable Backlog backlog;

    // Written while holding this object's lock.
    private boolean areHeadersSent;
    private volatile @Nullable Status status;
    private volatile boolean isCancelled;

    /// What has arrived before the service wanted it, or before there was memory for its message.
    /// Flow control limits it to one window.
    private record Backlog(ByteBuf bytes, Reservation memory) {}

    GrpcCall(
            GrpcConnection connection,
            Http2Stream stream,
            Http2Headers headers,
            MethodDescriptor<Q, A> method,
            Metadata metadata) {
        this.connection = connection;
        this.output = connection.output();
        this.stream = stream;
        this.windowBytes = connection.client().streamWindowBytes();
        this.method = method;
        this.owner = connection.classify(method, metadata);
        this.memory =
                new CallMemory(
                        connection.client(), owner, isClientStream(), Http2Output.bytes(headers));
        var name = method.getFullMethodName();
        this.deframer =
                new GrpcDeframer(
                        connection,
                        name,
                        GrpcHeaders.encoding(headers),
                        memory,
                        owner.isTrusted() ? this::onMessageReserved : null);
        this.counts = connection.counts().onStart(method, metadata);
        this.timeoutNanos = GrpcHeaders.timeoutNanos(headers);
        var own = connection.context().withValue(GrpcCalls.MEMORY, this);
        this.context = isUnary() ? own : own.withCancellation();
    }

    void start(ServerCallHandler<Q, A> handler, Metadata headers) {
        if (!memory.isAdmitted()) {
            refuse(
                    (isClientStream() ? connection.openCallsFull() : connection.requestsFull())
                            .asException());
            return;
        }
        if (isClientStream()) {
            output.onLasting(stream);
        }
        isDelivering = true;
        callService(() -> listener = handler.startCall(this, headers));
        isDelivering = false;
        if (!isUnary()) {
            onReady();
        }
    }

    private boolean isUnary() {
        return method.getType() == MethodType.UNARY;
    }

    private boolean isClientStream() {
        return !method.getType().clientSendsOneMessage();
    }

    // ---- The request ----

    @Override
    public boolean onData(ByteBuf data) {
        connection.counts().onReceived(data.readableBytes());
        if (backlog == null) {
            deliver(data);
        }
        if (data.isReadable() && !hasEnded()) {
            keep(data);
        }
        return backlog == null;
    }

    private void keep(ByteBuf data) {
        if (backlog == null) {
            var bytes = Unpooled.buffer(data.readableBytes());
            backlog = new Backlog(bytes, owner.budget(Account.INPUT).reservation());
        }
        if (!backlog.memory.resize(backlog.bytes.writeBytes(data).capacity())) {
            refuse(connection.requestsFull().asException());
        }
    }

    @Override
    public void onEndOfRequest() {
        isRequestEnded = true;
        deliverBacklog();
    }

    @Override
    public void request(int messages) {
        if (output.eventLoop().inEventLoop() && isDelivering) {
            wantedMessages += messages;
        } else {
            output.execute(() -> {
                wantedMessages += messages;
                deliverBacklog();
            });
        }
    }

    private void deliverBacklog() {
        var waiting = backlog;
        if (waiting != null) {
            deliver(waiting.bytes);
            if (waiting.bytes.isReadable() || hasEnded()) {
                return;
            }
            discardBacklog();
            output.resumeInput(stream);
        }
        if (isRequestEnded && !isHalfClosed && !hasEnded()) {
            halfClose();
        }
    }

    private void discardBacklog() {
        if (backlog != null) {
            backlog.memory.release();
            backlog = null;
        }
    }

    /// Passes on as many messages as the service wants.
    private void deliver(ByteBuf data) {
        isDelivering = true;
        try {
            for (var count = 0; isWanted() && data.isReadable(); count++) {
                if (isClientStream()
                        && (count == MESSAGES_PER_TURN || connection.throttle().isPaused())) {
                    deliverLater();
                    return;
                }
                if (isClientStream() && !deframer.isWithinMessage()) {
                    arrivingSinceNanos = System.nanoTime();
                }
                var message = deframer.read(data);
                if (message != null) {
                    onMessage(message);
                }
            }
        } catch (StatusException rejected) {
            refuse(rejected);
        } finally {
            isDelivering = false;
        }
    }

    private boolean isWanted() {
        return wantedMessages > 0 && !deframer.isWaiting() && !hasEnded();
    }

    /// A large message has got its memory, so the client may send all of it.
    private void onMessageReserved(int bytes) {
        if (bytes > windowBytes) {
            output.widenInput(stream, bytes - windowBytes);
            windowBytes = bytes;
        }
        if (!isDelivering) {
            deliverBacklog();
        }
    }

    /// A window of input can hold more work than the event loop may do at once.
    private void deliverLater() {
        if (!isDeliveryDue) {
            isDeliveryDue = true;
            Runnable delivery =
                    () -> {
                        isDeliveryDue = false;
                        deliverBacklog();
                    };
            connection.throttle().afterPause(() -> output.execute(delivery));
        }
    }

    private void onMessage(byte[] bytes) {
        wantedMessages--;
        counts.onRequest();
        tell(service -> service.onMessage(method.parseRequest(new MessageBytes(bytes))));
        if (isClientStream()) {
            memory.releaseMessage();
            connection.throttle().penalize(owner.isTrusted() ? 0 : 1);
        }
    }

    /// A service begins a call with one request only now.
    private void halfClose() {
        if (deframer.isWithinMessage()) {
            fail(Status.INTERNAL.withDescription("the request ends within a message"));
        } else if (method.getType() == MethodType.SERVER_STREAMING
                && !stayOpen(memory.requestBytes())) {
            fail(connection.openCallsFull());
        } else {
            isHalfClosed = true;
            tell(Listener::onHalfClose);
        }
    }

    private boolean isArriving() {
        return !hasEnded() && (isClientStream() ? deframer.isWithinMessage() : !isRequestEnded);
    }

    @Override
    public boolean checkTimeouts(long nowNanos) {
        var requestTimeoutNanos = connection.limits().timeouts().requestTimeoutNanos();
        if (isArriving() && nowNanos - arrivingSinceNanos >= requestTimeoutNanos) {
            fail(
                    deframer.isWaiting()
                            ? connection.requestsFull()
                            : Status.DEADLINE_EXCEEDED.withDescription(
                                    "the request did not arrive completely within"
                                            + " the request timeout"));
        } else if (nowNanos - beganNanos >= timeoutNanos) {
            fail(Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded"));
        }
        return isArriving()
                || backlog != null
                || (timeoutNanos != GrpcHeaders.NO_TIMEOUT && !hasEnded());
    }

    @Override
    public boolean stayOpen(long bytes) {
        var hasMemory = memory.stayOpen(bytes);
        if (hasMemory && !isClientStream()) {
            output.onLasting(stream);
        }
        return hasMemory;
    }

    @Override
    public MemoryBudget budget(Account account) {
        return account == Account.RESPONSES ? memory.responseBudget() : owner.budget(account);
    }

    // ---- The response ----

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!hasEnded()) {
            areHeadersSent = true;
            send(GrpcHeaders.headers(stream, headers));
        }
    }

    @Override
    public void sendMessage(A message) {
        if (hasEnded()) {
            return;
        }
        try (var encoded = method.streamResponse(message)) {
            var size = encoded.available();
            var release = memory.reserveResponse(size);
            if (release == null) {
                fail(responsesFull(size));
            } else {
                send(data(framed(message, encoded, size), 1, () -> onWritten(release)));
                memory.responseBudget().refund();
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static ByteBuf framed(Object message, InputStream encoded, int size)
            throws IOException {
        var bytes = new byte[GrpcEncoding.PREFIX_BYTES + size];
        if (message instanceof MessageLite protobuf) {
            protobuf.writeTo(CodedOutputStream.newInstance(bytes, GrpcEncoding.PREFIX_BYTES, size));
        } else {
            encoded.readNBytes(bytes, GrpcEncoding.PREFIX_BYTES, size);
        }
        return Unpooled.wrappedBuffer(bytes).setInt(1, size);
    }

    /// The headers, message and trailers of a unary call share one wake-up and one system call.
    private synchronized void send(Http2Output.Frame frame) {
        if (isUnary() && !hasEnded()) {
            output.queue(frame);
        } else {
            output.send(frame);
        }
    }

    private Data data(ByteBuf bytes, int messages, Runnable onWritten) {
        counts.onResponses(messages);
        connection.counts().onSent(bytes.readableBytes());
        return new Data(stream, bytes, false, onWritten);
    }

    /// Sends messages, or a part of one, that the caller has framed and reserved memory for.
    ///
    /// @param messages how many end in these bytes
    /// @param onWritten runs on the event loop once they were written or dropped
    void write(ByteBuf bytes, int messages, Runnable onWritten) {
        output.send(data(bytes, messages, onWritten));
    }

    private void onWritten(Runnable release) {
        boolean becameReady;
        synchronized (memory) { // No message is reserved in between.
            var wasReady = isUnary() || isReady();
            release.run();
            becameReady = !wasReady && isReady();
        }
        if (becameReady) {
            output.execute(this::onReady);
        }
    }

    @Override
    public boolean isReady() {
        return !hasEnded() && memory.unsentBytes() < UNSENT_BYTES_MAX;
    }

    private void onReady() {
        if (!hasEnded()) {
            tell(Listener::onReady);
        }
    }

    /// An empty reservation in the client's budget for responses.
    Reservation responseMemory() {
        return memory.responseBudget().reservation();
    }

    Status responsesFull(long bytes) {
        return connection.responsesFull(bytes, method.getType().serverSendsOneMessage());
    }

    // ---- The end ----

    @Override
    public void close(Status reason, Metadata trailers) {
        if (end(reason, trailers) && !holdsItsRequest()) {
            // Otherwise the request would stay in memory until the client has read the trailers.
            output.execute(this::stopService);
        }
        memory.releaseRequest();
    }

    private boolean end(Status reason, Metadata trailers) {
        synchronized (this) {
            if (hasEnded()) {
                return false;
            }
            status = reason;
            output.queue(GrpcHeaders.trailers(stream, reason, trailers, areHeadersSent));
        }
        // The event loop may take over this CPU at once, and would then spin on the lock.
        output.scheduleTurn();
        return true;
    }

    /// Ends the call against the will of its service.
    void fail(Status reason) {
        fail(reason, new Metadata());
    }

    private void fail(Status reason, Metadata trailers) {
        if (end(reason, trailers)) {
            isCancelled = true;
            output.execute(this::stopService);
        }
    }

    /// Ends a call whose request is still arriving. If all that it lacks is memory, its client can
    /// send it again, as most do by themselves.
    private void refuse(StatusException reason) {
        if (reason.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                && !isClientStream()
                && !hasEnded()
                && output.postpone(stream)) {
            synchronized (this) {
                status = Status.UNAVAILABLE;
            }
            isCancelled = true;
        } else {
            fail(reason.getStatus(), requireNonNullElseGet(reason.getTrailers(), Metadata::new));
        }
    }

    private boolean hasEnded() {
        return status != null;
    }

    @Override
    public void onClosed() {
        synchronized (this) {
            isCancelled |= status == null;
            status = requireNonNullElse(status, Status.CANCELLED);
        }
        if (isCancelled) {
            output.scheduleTurn(); // Releases a unary response that waits for its trailers.
        }
        var reason = requireNonNull(status);
        counts.onEnd(reason, System.nanoTime() - beganNanos);
        connection
                .throttle()
                .penalize(owner.isTrusted() && REJECTIONS.contains(reason.getCode()) ? 1 : 0);
        stopService();
    }

    /// Whether the service works on a unary request, which it finishes even if the call ends.
    private boolean holdsItsRequest() {
        return isUnary() && isHalfClosed;
    }

    private void stopService() {
        deframer.discard();
        discardBacklog();
        if (!holdsItsRequest()) {
            memory.releaseRequest();
        }
        tell(isCancelled ? Listener::onCancel : Listener::onComplete);
        listener = null;
        if (context instanceof Context.CancellableContext cancellable) {
            cancellable.close();
        }
    }

    private void tell(Consumer<Listener<Q>> event) {
        var service = listener;
        if (service != null) {
            callService(() -> event.accept(service));
        }
    }

    private void callService(Runnable event) {
        var previous = context.attach();
        try {
            event.run();
        } catch (RuntimeException failure) {
            fail(CallErrorInterceptor.status(method.getFullMethodName(), failure));
            memory.releaseRequest();
        } finally {
            context.detach(previous);
        }
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }

    @Override
    public Attributes getAttributes() {
        return connection.attributes();
    }

    /// Hands its array to a marshaller that wants all of it, without a copy.
    private static final class MessageBytes extends ByteArrayInputStream {
        MessageBytes(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized byte[] readAllBytes() {
            return pos == 0 && skip(count) == count ? buf : super.readAllBytes();
        }
    }
}
