package io.balsa.server.net;

import static io.netty.handler.codec.http.HttpResponseStatus.CONTINUE;

import io.balsa.server.net.HttpResponses.HttpRejection;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.HttpResponse.StreamedBody;
import io.balsa.server.net.http2.Http2Handler.Http2Exchange;
import io.balsa.server.net.http2.Http2Output;
import io.balsa.server.net.http2.Http2Output.Data;
import io.balsa.server.net.http2.Http2Output.Headers;
import io.balsa.server.net.limit.ClientConnection;
import io.balsa.server.net.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// A request on an HTTP/2 stream that is not a gRPC call, and its response. Confined to the
/// connection's event loop.
final class Http2Request implements Http2Exchange {
    /// The unsent bytes of a streamed body at which its writer should wait.
    private static final int UNSENT_BYTES_MAX = 64 << 10;

    /// The approximate memory of a stream whose response waits.
    private static final int STREAM_BYTES = 1 << 10;

    private final Http2Stream stream;
    private final Http2Output output;
    private final HttpHandler handler;
    private final ClientConnection client;
    private final ClientPortLimits limits;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    /// Null once it is complete or was rejected.
    private @Nullable PartialHttpRequest arriving;

    private @Nullable ChunkedResponse streamed;
    private int windowBytes;
    private boolean isHead;
    private boolean hasEnded;

    /// When the request began to arrive, or the response ended.
    private long waitingSinceNanos = System.nanoTime();

    Http2Request(
            Http2Stream stream, Http2Output output, HttpHandler handler, ClientConnection client) {
        this.stream = stream;
        this.output = output;
        this.handler = handler;
        this.client = client;
        this.limits = client.limits();
        this.windowBytes = client.streamWindowBytes();
    }

    Http2Request begin(Http2Headers headers) throws Http2Exception {
        isHead = HttpMethod.HEAD.asciiName().contentEquals(headers.method());
        try {
            var request = new PartialHttpRequest(head(headers), client);
            arriving = request;
            request.onLasting(() -> output.onLasting(stream));
            client.throttle().penalize(request.isTrusted() ? 0 : 1);
            if (request.waitsToContinue()) {
                var goOn = new DefaultHttp2Headers().status(CONTINUE.codeAsText());
                output.send(new Headers(stream, goOn, true, false));
            }
        } catch (HttpRejection wrong) {
            reject(wrong.response());
        }
        return this;
    }

    private HttpRequest head(Http2Headers headers) throws Http2Exception, HttpRejection {
        try {
            return HttpConversionUtil.toHttpRequest(stream.id(), headers, true);
        } catch (IllegalArgumentException malformed) {
            throw new HttpRejection(400, "malformed request: " + malformed.getMessage());
        }
    }

    @Override
    public boolean onData(ByteBuf data) {
        try {
            if (arriving != null) {
                arriving.add(new DefaultHttpContent(data), () -> output.resumeInput(stream));
                if (arriving.reservedBodyBytes() > windowBytes) {
                    output.widenInput(stream, arriving.reservedBodyBytes() - windowBytes);
                    windowBytes = arriving.reservedBodyBytes();
                }
            }
        } catch (HttpRejection wrong) {
            reject(wrong.response());
        }
        return arriving == null || !arriving.isWaiting();
    }

    @Override
    public void onEndOfRequest() {
        var request = arriving;
        arriving = null;
        if (request != null) {
            var _ =
                    request.serve(handler, output.eventLoop(), lost)
                            .thenApply(response -> sending(request, response))
                            .exceptionally(
                                    failure -> sending(request, request.internalError(failure)))
                            .thenAccept(output::execute);
        }
    }

    /// Charges a response to its budget, on the thread that has created it. The returned task sends
    /// it, and must run on the event loop.
    private Runnable sending(PartialHttpRequest request, HttpResponse response) {
        var body = response.rest();
        if (body != null) {
            var head = HttpResponses.head(response);
            return () -> stream(request, head, body);
        }
        var encoded = HttpResponses.encoded(response, isHead);
        var bytes = STREAM_BYTES + response.body().remaining();
        var memory = client.reserve(request.responses(), bytes);
        request.release();
        if (memory != null) {
            return () -> {
                client.throttle().penalize(request.isPenalty(encoded.status().code()) ? 1 : 0);
                send(encoded, memory::release);
            };
        }
        return () -> reject(HttpResponse.error(503, client.memory().responsesFull(bytes)));
    }

    private void stream(PartialHttpRequest request, HttpMessage head, StreamedBody body) {
        var _ = lost.thenRun(request::release);
        if (!lost.isDone()) {
            sendHeaders(head);
            var timeoutNanos = limits.timeouts().responseTimeoutNanos();
            streamed =
                    new ChunkedResponse(
                            new Chunks(request), body, request.responses(), timeoutNanos);
            streamed.begin();
        }
    }

    /// A client that has not even read its earlier rejections gets no reason.
    private void reject(HttpResponse response) {
        abandonRequest();
        client.throttle().penalize(1);
        var encoded = HttpResponses.encoded(handler.rejected(response), isHead);
        var memory = client.allowance().reservation();
        if (memory.add(encoded.content().readableBytes())) {
            send(encoded, memory::release);
        } else {
            hasEnded = true;
            output.send(
                    new Headers(
                            stream,
                            new DefaultHttp2Headers().status(encoded.status().codeAsText()),
                            true,
                            true));
        }
    }

    private void send(FullHttpResponse response, Runnable onWritten) {
        sendHeaders(response);
        end(response.content(), onWritten);
    }

    private void sendHeaders(HttpMessage head) {
        output.send(
                new Headers(stream, HttpConversionUtil.toHttp2Headers(head, true), false, false));
    }

    private void end(ByteBuf bytes, Runnable onWritten) {
        hasEnded = true;
        waitingSinceNanos = System.nanoTime();
        output.send(new Data(stream, bytes, true, onWritten));
    }

    @Override
    public boolean checkTimeouts(long nowNanos) {
        var waitedNanos = nowNanos - waitingSinceNanos;
        if (arriving != null && waitedNanos >= limits.timeouts().requestTimeoutNanos()) {
            reject(HttpResponses.REQUEST_TIMEOUT);
        } else if (hasEnded && waitedNanos >= limits.timeouts().responseTimeoutNanos()) {
            HttpResponses.logSlowReader(client.address());
            output.reset(stream, Http2Error.CANCEL);
        }
        return true;
    }

    @Override
    public void onClosed() {

        abandonRequest();
        if (streamed != null) {
            streamed.stop();
        }
        if (!hasEnded) {
            lost.complete(null);
        }
    }

    private void abandonRequest() {
        if (arriving != null) {
            arriving.release();
            arriving = null;
        }
    }

    /// Sends a streamed body in data frames.
    private final class Chunks implements ChunkedResponse.Transport {
        private final PartialHttpRequest request;
        private final AtomicLong unsentBytes = new AtomicLong();

        Chunks(PartialHttpRequest request) {
            this.request = request;
        }

        @Override
        public ChannelHandlerContext context() {
            return output.context();
        }

        @Override
        public boolean isWritable() {
            return unsentBytes.get() < UNSENT_BYTES_MAX;
        }

        @Override
        public void write(ByteBuf chunk, Runnable onWritten) {
            var size = chunk.readableBytes();
            unsentBytes.addAndGet(size);
            Runnable onEnd =
                    () -> {
                        onWritten.run();
                        var before = unsentBytes.getAndAdd(-size);
                        if (before >= UNSENT_BYTES_MAX && streamed != null) {
                            output.execute(streamed::onWritabilityChanged);
                        }
                    };
            output.send(new Data(stream, chunk, false, onEnd));
        }

        @Override
        public void end() {
            streamed = null;
            request.release();
            Http2Request.this.end(Unpooled.EMPTY_BUFFER, () -> {});
        }

        @Override
        public void abort() {
            output.execute(() -> output.reset(stream, Http2Error.CANCEL));
        }
    }
}
