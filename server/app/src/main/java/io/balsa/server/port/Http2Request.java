package io.balsa.server.port;

import static io.netty.handler.codec.http.HttpResponseStatus.CONTINUE;

import static java.util.Objects.requireNonNull;

import io.balsa.server.port.HttpExchange.HttpRejection;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http2.Http2Handler.Http2Exchange;
import io.balsa.server.port.http2.Http2Output;
import io.balsa.server.port.http2.Http2Output.Data;
import io.balsa.server.port.http2.Http2Output.Headers;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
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

import java.util.concurrent.atomic.AtomicLong;

/// A request on an HTTP/2 stream that is not a gRPC call, and its response. Confined to the
/// connection's event loop.
final class Http2Request implements Http2Exchange, HttpExchange.Output {
    /// The unsent bytes of a streamed body at which its writer should wait.
    private static final int UNSENT_BYTES_MAX = 64 << 10;

    private final Http2Stream stream;
    private final Http2Output output;
    private final HttpHandler handler;
    private final ClientConnection client;
    private final ClientPortLimits limits;
    private final AtomicLong unsentBytes = new AtomicLong();

    /// Null once it is complete or was rejected.
    private @Nullable HttpExchange arriving;

    /// Null once its response is complete.
    private @Nullable HttpExchange served;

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

    Http2Request open(Http2Headers headers) throws Http2Exception {
        isHead = HttpMethod.HEAD.asciiName().contentEquals(headers.method());
        try {
            var request = new HttpExchange(head(headers), client);
            arriving = request;
            request.onLasting(() -> output.onLasting(stream));
            client.throttle().penalize(request.isTrusted() ? 0 : 1);
            if (request.waitsToContinue()) {
                var goOn = new DefaultHttp2Headers().status(CONTINUE.codeAsText());
                output.send(new Headers(stream, goOn, true, false));
            }
        } catch (HttpRejection wrong) {
            refuse(wrong.response());
        }
        return this;
    }

    private HttpRequest head(Http2Headers headers) throws Http2Exception, HttpRejection {
        try {
            headers.remove(HttpHeaderNames.UPGRADE); // Only HTTP/1.1 has it.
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
            refuse(wrong.response());
        }
        return arriving == null || !arriving.isWaiting();
    }

    @Override
    public void onEndOfRequest() {
        if (arriving != null) {
            served = arriving;
            arriving = null;
            served.serve(handler, this);
        }
    }

    @Override
    public void execute(Runnable task) {
        output.execute(task);
    }

    /// A client that has not even read its earlier rejections gets no reason.
    @Override
    public void refuse(HttpResponse response) {
        abandonRequest();
        client.throttle().penalize(1);
        var encoded = HttpExchange.encoded(handler.rejected(response), isHead);
        var memory = client.allowance().reservation();
        if (memory.add(encoded.content().readableBytes())) {
            begin(encoded);
            end(encoded.content(), memory::release);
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

    @Override
    public void send(FullHttpResponse response, Runnable onWritten) {
        client.throttle()
                .penalize(requireNonNull(served).isPenalty(response.status().code()) ? 1 : 0);
        begin(response);
        end(response.content(), onWritten);
    }

    @Override
    public void begin(HttpMessage head) {
        output.send(
                new Headers(stream, HttpConversionUtil.toHttp2Headers(head, true), false, false));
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
                    if (unsentBytes.getAndAdd(-size) >= UNSENT_BYTES_MAX && served != null) {
                        output.execute(served::onWritabilityChanged);
                    }
                };
        output.send(new Data(stream, chunk, false, onEnd));
    }

    @Override
    public void abort() {
        output.execute(() -> output.reset(stream, Http2Error.CANCEL));
    }

    @Override
    public void end() {
        end(Unpooled.EMPTY_BUFFER, () -> {});
    }

    private void end(ByteBuf bytes, Runnable onWritten) {
        served = null;
        hasEnded = true;
        waitingSinceNanos = System.nanoTime();
        output.send(new Data(stream, bytes, true, onWritten));
    }

    @Override
    public boolean checkTimeouts(long nowNanos) {
        var waitedNanos = nowNanos - waitingSinceNanos;
        if (arriving != null && waitedNanos >= limits.timeouts().requestTimeoutNanos()) {
            refuse(HttpExchange.REQUEST_TIMEOUT);
        } else if (hasEnded && waitedNanos >= limits.timeouts().responseTimeoutNanos()) {
            HttpExchange.logSlowReader(client);
            output.reset(stream, Http2Error.CANCEL);
        }
        return true;
    }

    @Override
    public void onClosed() {

        abandonRequest();
        if (served != null) {
            served.onLost();
        }
    }

    private void abandonRequest() {
        if (arriving != null) {
            arriving.release();
            arriving = null;
        }
    }
}
