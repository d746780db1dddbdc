package io.balsa.server.port;

import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import static java.lang.Math.max;
import static java.lang.Math.min;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.runtime.memory.Payer;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpResponse.StreamedBody;
import io.balsa.server.port.http.HttpTarget;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientConnection.PortMemory;
import io.balsa.server.port.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// A request and its response, in either version of HTTP: the limits, the memory, the call of the
/// handler and streaming. It begins when the head has arrived; an [Output] frames the response.
final class HttpExchange implements RequestMemory {
    /// The approximate memory of a head, and of each of its headers, in addition to their
    /// characters.
    private static final int HEAD_BYTES = 512;

    private static final int HEADER_BYTES = 160;

    /// The same of a response that waits to be sent.
    private static final int RESPONSE_BYTES = 1 << 10;

    static final HttpResponse REQUEST_TIMEOUT =
            HttpResponse.error(
                    408, "the request did not arrive completely within the request timeout");

    private static final String UPGRADE = "upgrade";

    private static final int GOOD_PART_BYTES = 8 << 10;

    /// Rejections that a client can provoke indefinitely.
    private static final Set<Integer> REJECTIONS = Set.of(400, 401, 403, 429, 503);

    private static final RateLimitedLog LOG =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(HttpExchange.class));

    private final io.netty.handler.codec.http.HttpRequest head;
    private final HttpMethod method;
    private final HttpTarget target;
    private final ClientPortLimits limits;
    private final PortMemory memory;
    private final ClientConnection client;
    private final Map<String, String> headers;
    private final Payer owner;
    private final Reservation memoryReservation;

    /// Replaces `memoryReservation` for a long-lived request.
    private final Reservation openCallReservation;

    /// For the whole of a large body, which can wait for it.
    private final Reservation bodyReservation;

    /// For what arrives of the body while it waits for its memory.
    private final Reservation inputReservation;

    private final MemoryBudget responses;

    /// The announced size of the body, or else the largest that is allowed.
    private final int bodyBytesMax;

    private ByteBuf body = Unpooled.EMPTY_BUFFER;
    private boolean isBodyReserved;
    private boolean isWaiting;
    private Runnable onLasting = () -> {};

    /// Tells the handler that the client has gone.
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    private @Nullable Chunks streamed;

    /// Sends a response in one version of HTTP. Only [#execute], [#isWritable], [#write] and
    /// [#abort] are called off the event loop.
    interface Output {
        /// Runs a task on the event loop.
        void execute(Runnable task);

        void send(FullHttpResponse response, Runnable onWritten);

        /// Sends a short error, for which there may be no memory.
        void refuse(HttpResponse response);

        /// Sends the head of a response whose body follows in chunks.
        void begin(HttpMessage head);

        boolean isWritable();

        /// Sends a chunk. `onWritten` runs on the event loop.
        void write(ByteBuf chunk, Runnable onWritten);

        void end();

        void abort();
    }

    /// Parses the head.
    ///
    /// @throws HttpRejection if it violates HTTP or exceeds a limit
    HttpExchange(io.netty.handler.codec.http.HttpRequest head, ClientConnection client)
            throws HttpRejection {
        this.limits = client.limits();
        this.memory = client.memory();
        this.client = client;
        checkReadable(head);
        checkSupported(head);
        this.head = head;
        var named = HttpMethod.named(head.method().name()).orElseThrow(() -> unknown(head));
        try {
            this.target = HttpTarget.parse(head.uri());
        } catch (IllegalArgumentException wrong) {
            throw new HttpRejection(400, String.valueOf(wrong.getMessage()));
        }
        if (target.isAsterisk() && named != HttpMethod.OPTIONS) {
            throw new HttpRejection(400, "the request target * is valid only for OPTIONS");
        }
        this.headers = headers(head);
        // As in etcd, a WebSocket stands for a POST. Only that has the header.
        var isWebSocket = WebSocket.isUpgrade(head) && target.path().startsWith("/v3");
        this.method = isWebSocket ? HttpMethod.POST : named;
        headers.compute(UPGRADE, (_, _) -> isWebSocket ? "websocket" : null);
        headers.computeIfAbsent("authorization", _ -> isWebSocket ? WebSocket.token(head) : null);
        var session = client.tlsSession();
        var credentials = CallerCredentials.of(headers, session, client.address());
        this.owner = client.classify(method + " " + target.path(), credentials);
        var announced = HttpUtil.getContentLength(head, (long) limits.httpBodyBytesMax());
        checkBodyBytes(announced);
        this.bodyBytesMax = (int) announced;
        this.responses = owner.budget(Account.RESPONSES);
        this.bodyReservation = owner.budget(Account.REQUESTS).reservation();
        this.inputReservation = owner.budget(Account.INPUT).reservation();
        this.openCallReservation = owner.budget(Account.STREAMS).reservation();
        var reserved = client.reserve(owner.budget(Account.REQUESTS), bytes(head));
        if (reserved == null) {
            throw new HttpRejection(503, memory.requestsFull());
        }
        this.memoryReservation = reserved;
    }

    /// The approximate memory of a request's head.
    static long bytes(io.netty.handler.codec.http.HttpRequest head) {
        var bytes = (long) HEAD_BYTES + head.uri().length();
        for (var header : head.headers()) {
            bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    /// The approximate memory of a partly received head.
    static long bytes(RequestDecoder.PartialHead head) {
        return HEAD_BYTES + head.bytes() + (long) HEADER_BYTES * head.headers();
    }

    /// The approximate memory of any decoder output.
    static long bytesOfPart(Object part) {
        return switch (part) {
            case io.netty.handler.codec.http.HttpRequest head -> bytes(head);
            case HttpContent content -> content.content().readableBytes();
            default -> 0;
        };
    }

    boolean isTrusted() {
        return owner.isTrusted();
    }

    /// Releases the request's memory, after its response or when it is abandoned.
    void release() {
        memoryReservation.end();
        bodyReservation.end();
        inputReservation.release();
        openCallReservation.end();
        responses.settle();
    }

    /// JSON has names, and values in Base64.
    @Override
    public long encodedBytes(long bytes) {
        return bytes + bytes / 2;
    }

    @Override
    public MemoryBudget budget(Account account) {
        return account == Account.RESPONSES ? responses : owner.budget(account);
    }

    @Override
    public boolean stayOpen(long bodyBytes) {
        if (!openCallReservation.resize(bytes(head) + bodyBytes)) {
            return false;
        }
        memoryReservation.end();
        bodyReservation.end();
        inputReservation.release();
        onLasting.run();
        return true;
    }

    /// Runs `listener`, on any thread, if the request comes to stay open. Call it before [#serve].
    void onLasting(Runnable listener) {
        onLasting = listener;
    }

    /// The size of the body once all of it has memory, and until then 0.
    int reservedBodyBytes() {
        return isBodyReserved && !isWaiting ? bodyBytesMax : 0;
    }

    boolean isHead() {
        return head.method().equals(io.netty.handler.codec.http.HttpMethod.HEAD);
    }

    HttpVersion version() {
        return head.protocolVersion();
    }

    boolean keepsAlive() {
        return HttpUtil.isKeepAlive(head);
    }

    /// Whether the client expects `100 Continue` before it sends the body (RFC 9110 §10.1.1).
    boolean waitsToContinue() {
        return HttpUtil.is100ContinueExpected(head);
    }

    /// Adds the next part of the body.
    ///
    /// @param onMemory runs on the event loop when it no longer [#isWaiting]
    /// @throws HttpRejection if it violates HTTP or exceeds a limit
    void add(HttpContent received, Runnable onMemory) throws HttpRejection {
        if (received.decoderResult().isFailure()) {
            throw malformed(received.decoderResult().cause());
        }
        var part = received.content();
        if (part.isReadable()) {
            grow((long) body.readableBytes() + part.readableBytes(), onMemory);
            body.writeBytes(part);
        }
    }

    /// Passes the complete request to `handler`, and its response to `output`. This object does not
    /// retain the body.
    void serve(HttpHandler handler, Output output) {
        var _ =
                CompletableFuture.completedStage(handler)
                        .thenCompose(it -> it.handle(whole()))
                        .thenApply(response -> sending(response, output))
                        .exceptionally(failure -> sending(internalError(failure), output))
                        .thenAccept(output::execute);
    }

    /// Charges a response to its budget, on the thread that has created it. The returned task sends
    /// it, and must run on the event loop.
    private Runnable sending(HttpResponse response, Output output) {
        var rest = response.rest();
        if (rest != null) {
            var first =
                    new DefaultHttpResponse(
                            HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
            response.headers().forEach(first.headers()::set);
            return () -> stream(first, rest, output);
        }
        var encoded = encoded(response, isHead());
        var bytes = RESPONSE_BYTES + response.body().remaining();
        memoryReservation.end(); // It may hold the connection's allowance.
        var reserved = client.reserve(responses, bytes);
        release();
        return reserved == null
                ? () -> output.refuse(HttpResponse.error(503, memory.responsesFull(bytes)))
                : () -> output.send(encoded, reserved::release);
    }

    private void stream(HttpMessage first, StreamedBody rest, Output output) {
        var _ = lost.thenRun(this::release);
        if (!lost.isDone()) {
            streamed = new Chunks(output, rest);
            output.begin(first);
            rest.begin(streamed);
        }
    }

    /// Responds with `response` and changes the protocol, if the request is for a WebSocket.
    @Nullable WebSocket upgrade(ChannelHandlerContext context, HttpMessage response) {
        return headers.containsKey(UPGRADE)
                ? new WebSocket(context, head, response, this, client)
                : null;
    }

    /// See [StreamedBody#receive].
    void receive(ByteBuffer message, Runnable next) {
        if (streamed != null) {
            streamed.source.receive(message, next);
        }
    }

    void onWritabilityChanged() {
        if (streamed != null && streamed.isWritable()) {
            streamed.source.onWritable();
        }
    }

    /// The connection or the stream has closed.
    void onLost() {
        if (streamed != null) {
            streamed.stop();
        }
        lost.complete(null);
    }

    /// The length is that of the body, even if the body is omitted (RFC 9110 §9.3.2).
    static FullHttpResponse encoded(HttpResponse response, boolean headOnly) {
        var body = response.body().duplicate();
        var encoded =
                new DefaultFullHttpResponse(
                        HTTP_1_1,
                        HttpResponseStatus.valueOf(response.status()),
                        headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers().forEach(encoded.headers()::set);
        HttpUtil.setContentLength(encoded, body.remaining());
        return encoded;
    }

    static void logSlowReader(ClientConnection client) {
        LOG.warn(
                "unread responses",
                client.address() + " did not read its response within the response timeout");
    }

    /// The response if the handler has failed.
    private HttpResponse internalError(Throwable failure) {
        memory.checkOutOfMemory(failure);
        LOG.unexpected("could not handle " + this, failure);
        return HttpResponse.error(500, "internal error, see the log of this member");
    }

    /// Whether a response with this status is a penalty for the connection's throttle. An untrusted
    /// request has been one already.
    boolean isPenalty(int status) {
        return isTrusted() && REJECTIONS.contains(status);
    }

    private HttpRequest whole() {
        var connection =
                new HttpConnection(
                        client.eventLoop(),
                        client.address(),
                        client.tlsSession(),
                        lost,
                        this,
                        this::reserveResponse);
        var whole = body.nioBuffer();
        body = Unpooled.EMPTY_BUFFER;
        return new HttpRequest(method, target, headers, Map.of(), whole, connection);
    }

    private Optional<Runnable> reserveResponse(long bytes) {
        var memoryReservation = responses.reservation();
        return memoryReservation.add(bytes)
                ? Optional.of(memoryReservation::release)
                : Optional.empty();
    }

    @Override
    public String toString() {
        return method + " " + target.path();
    }

    private static Map<String, String> headers(io.netty.handler.codec.http.HttpRequest head) {
        var headers = new LinkedHashMap<String, String>();
        for (var header : head.headers()) {
            var name = header.getKey().toLowerCase(Locale.ROOT);
            headers.merge(name, header.getValue(), (first, next) -> first + ", " + next);
        }
        return headers;
    }

    /// Whether the body has no memory yet, so that the client should be held back.
    boolean isWaiting() {
        return isWaiting;
    }

    /// A body takes memory as its bytes arrive, not when its length is announced. As with gRPC, a
    /// trusted client that has sent a good part gets the memory for all of it, or waits for that.
    private void grow(long neededBytes, Runnable onMemory) throws HttpRejection {
        checkBodyBytes(neededBytes);
        if (neededBytes >= GOOD_PART_BYTES && isTrusted() && !isBodyReserved) {
            reserveBody(onMemory);
        }
        if (neededBytes <= body.capacity()) {
            return;
        }
        var capacity = (int) max(neededBytes, min(2 * neededBytes, bodyBytesMax));
        if (isWaiting
                ? !inputReservation.resize(capacity)
                : !isBodyReserved && !memoryReservation.add(capacity - body.capacity())) {
            throw new HttpRejection(503, memory.requestsFull());
        }
        body = Unpooled.buffer(capacity, capacity).writeBytes(body);
    }

    private void reserveBody(Runnable onMemory) throws HttpRejection {
        var more = bodyBytesMax - body.capacity();
        isBodyReserved = true;
        if (bodyReservation.add(more)) {
            return;
        }
        Runnable resume =
                () -> {
                    isWaiting = false;
                    inputReservation.release();
                    onMemory.run();
                };
        isWaiting = bodyReservation.addLater(more, client.eventLoop(), resume);
        if (!isWaiting) {
            throw new HttpRejection(413, memory.neverFits());
        }
    }

    private void checkBodyBytes(long bytes) throws HttpRejection {
        if (bytes > limits.httpBodyBytesMax()) {
            throw new HttpRejection(
                    413,
                    ("the body exceeds %d bytes: send less, or raise"
                                    + " limits.request_bytes_max, from which this limit is derived")
                            .formatted(limits.httpBodyBytesMax()));
        }
    }

    private void checkReadable(io.netty.handler.codec.http.HttpRequest head) throws HttpRejection {
        var failure = head.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException) {
            throw new HttpRejection(414, "the request line" + tooLong());
        } else if (failure instanceof TooLongHttpHeaderException) {
            throw new HttpRejection(431, "the headers (at most 100)" + tooLong());
        } else if (failure != null) {
            throw malformed(failure);
        }
    }

    private static HttpRejection malformed(Throwable why) {
        return new HttpRejection(400, "not an HTTP/1.1 request: " + why.getMessage());
    }

    /// Rejects well-formed requests that need unsupported features.
    private static void checkSupported(io.netty.handler.codec.http.HttpRequest head)
            throws HttpRejection {
        if (head.protocolVersion().majorVersion() != 1) {
            throw new HttpRejection(505, "unsupported HTTP version: use HTTP/1.1 or HTTP/2");
        }
        for (var coding : head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING)) {
            if (!HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(coding)) {
                throw new HttpRejection(
                        501, "unsupported transfer coding: only chunked is supported");
            }
        }
        for (var expected : head.headers().getAll(HttpHeaderNames.EXPECT)) {
            if (!HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)) {
                throw new HttpRejection(
                        417, "unsupported expectation: only 100-continue is supported");
            }
        }
    }

    private String tooLong() {
        return " must not exceed %d bytes".formatted(limits.httpHeadBytesMax());
    }

    private static HttpRejection unknown(io.netty.handler.codec.http.HttpRequest head) {
        return new HttpRejection(501, "unknown method " + head.method().name());
    }

    /// A response that is sent in chunks. It may last for days, so the timeout applies only to a
    /// client that makes no progress at all: it is disconnected after one to two timeouts.
    private final class Chunks implements StreamedBody.Output {
        private final Output output;
        private final StreamedBody source;
        private final Future<?> timer;
        private final AtomicInteger unsentParts = new AtomicInteger();
        private volatile boolean isDone;

        // Used by the event loop only.
        private long sentParts;
        private long sentBefore;
        private boolean waitedBefore;

        Chunks(Output output, StreamedBody source) {
            this.output = output;
            this.source = source;
            var nanos = limits.timeouts().responseTimeoutNanos();
            timer =
                    client.eventLoop()
                            .scheduleWithFixedDelay(this::checkProgress, nanos, nanos, NANOSECONDS);
        }

        void stop() {
            isDone = true;
            timer.cancel(false);
        }

        @Override
        public boolean isWritable() {
            return output.isWritable();
        }

        @Override
        public boolean write(ByteBuffer part) {
            if (isDone) {
                return true;
            }
            var reservation = responses.reservation();
            if (!reservation.add(part.remaining())) {
                return false;
            }
            unsentParts.incrementAndGet();
            output.write(
                    Unpooled.wrappedBuffer(part),
                    () -> {
                        reservation.release();
                        unsentParts.decrementAndGet();
                        sentParts++;
                    });
            return true;
        }

        @Override
        public void end() {
            if (!isDone) {
                stop();
                client.eventLoop()
                        .execute(() -> {
                            streamed = null;
                            release();
                            output.end();
                        });
            }
        }

        @Override
        public void abort() {
            if (!isDone) {
                stop();
                output.abort();
            }
        }

        private void checkProgress() {
            var waits = unsentParts.get() > 0;
            if (waits && waitedBefore && sentParts == sentBefore) {
                logSlowReader(client);
                abort();
            }
            waitedBefore = waits;
            sentBefore = sentParts;
        }
    }

    /// A request rejected before any handler sees it. The connection is closed, because the bytes
    /// that follow cannot be trusted.
    static final class HttpRejection extends Exception {
        private static final long serialVersionUID = 1;

        /// A reason may quote the request.
        private static final int REASON_CHARACTERS_MAX = 256;

        private final int status;

        HttpRejection(int status, String why) {
            super(
                    why.length() > REASON_CHARACTERS_MAX
                            ? why.substring(0, REASON_CHARACTERS_MAX) + "…"
                            : why,
                    null,
                    false,
                    false);
            this.status = status;
        }

        HttpResponse response() {
            return HttpResponse.error(status, String.valueOf(getMessage()));
        }
    }
}
