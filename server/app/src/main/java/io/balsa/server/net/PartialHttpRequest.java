package io.balsa.server.net;

import static java.lang.Math.max;
import static java.lang.Math.min;

import io.balsa.raft.http.RequestDecoder;
import io.balsa.raft.transport.RateLimitedLog;
import io.balsa.server.net.HttpResponses.HttpRejection;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpRequest.HttpConnection;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.HttpTarget;
import io.balsa.server.net.limit.ClientConnection;
import io.balsa.server.net.limit.ClientConnection.PortMemory;
import io.balsa.server.net.limit.ClientPortLimits;
import io.balsa.server.service.memory.Ledger.Account;
import io.balsa.server.service.memory.MemoryBudget;
import io.balsa.server.service.memory.Payer;
import io.balsa.server.service.memory.Reservation;
import io.balsa.server.service.request.CallerCredentials;
import io.balsa.server.service.request.RequestMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;

import org.slf4j.LoggerFactory;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/// A request whose head has arrived, and whose body may still be arriving.
final class PartialHttpRequest implements RequestMemory {
    /// The approximate memory of a head, and of each of its headers, in addition to their
    /// characters.
    private static final int HEAD_BYTES = 512;

    private static final int HEADER_BYTES = 160;

    private static final int GOOD_PART_BYTES = 8 << 10;

    /// Rejections that a client can provoke indefinitely.
    private static final Set<Integer> REJECTIONS = Set.of(400, 401, 403, 429, 503);

    private static final RateLimitedLog UNEXPECTED =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(PartialHttpRequest.class));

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

    /// Parses the head.
    ///
    /// @throws HttpRejection if it violates HTTP or exceeds a limit
    PartialHttpRequest(io.netty.handler.codec.http.HttpRequest head, ClientConnection client)
            throws HttpRejection {
        this.limits = client.limits();
        this.memory = client.memory();
        this.client = client;
        checkReadable(head);
        checkSupported(head);
        this.head = head;
        this.method = HttpMethod.named(head.method().name()).orElseThrow(() -> unknown(head));
        try {
            this.target = HttpTarget.parse(head.uri());
        } catch (IllegalArgumentException wrong) {
            throw new HttpRejection(400, String.valueOf(wrong.getMessage()));
        }
        if (target.isAsterisk() && method != HttpMethod.OPTIONS) {
            throw new HttpRejection(400, "the request target * is valid only for OPTIONS");
        }
        this.headers = headers(head);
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

    /// The budget for its response.
    MemoryBudget responses() {
        return responses;
    }

    /// Releases the request's memory, after its response or when it is abandoned.
    void release() {
        memoryReservation.end();
        bodyReservation.end();
        inputReservation.release();
        openCallReservation.release();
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

    /// Passes the complete request to `handler`. This object does not retain the body.
    ///
    /// @param lost see [HttpConnection]
    CompletionStage<HttpResponse> serve(
            HttpHandler handler, Executor eventLoop, CompletableFuture<Void> lost) {
        try {
            return handler.handle(whole(eventLoop, lost));
        } catch (RuntimeException failure) {
            return CompletableFuture.failedStage(failure);
        }
    }

    /// The response if the handler has failed.
    HttpResponse internalError(Throwable failure) {
        memory.checkOutOfMemory(failure);
        UNEXPECTED.unexpected("could not handle " + this, failure);
        return HttpResponse.error(500, "internal error, see the log of this member");
    }

    /// Whether a response with this status is a penalty for the connection's throttle. An untrusted
    /// request has been one already.
    boolean isPenalty(int status) {
        return isTrusted() && REJECTIONS.contains(status);
    }

    private HttpRequest whole(Executor eventLoop, CompletableFuture<Void> lost) {
        var connection =
                new HttpConnection(
                        eventLoop,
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
        var memoryReservation = responses().reservation();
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
}
