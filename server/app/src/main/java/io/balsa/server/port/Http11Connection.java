package io.balsa.server.port;

import static io.balsa.server.port.HttpExchange.encoded;
import static io.netty.handler.codec.http.HttpResponseStatus.CONTINUE;
import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.HttpExchange.HttpRejection;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientConnection.PortMemory;
import io.balsa.server.port.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;

/// One HTTP/1.1 connection. It processes one request at a time: pipelined requests are queued and
/// reading pauses, so responses are sent in order. Confined to the connection's event loop.
///
/// It ignores the results of writes and closes: if one fails, the connection is gone and
/// `channelInactive` follows.
@SuppressWarnings("FutureReturnValueIgnored")
final class Http11Connection extends ChannelInboundHandlerAdapter {

    /// How long the rest of a rejected request is read and discarded. Closing a socket with unread
    /// data resets the connection, and the client may never see the reason.
    private static final long LINGER_NANOS = SECONDS.toNanos(1);

    /// Each response needs a system call, so a request costs more than a gRPC call.
    private static final int PENALTIES_PER_REQUEST = 4;

    private static final Logger LOG = LoggerFactory.getLogger(Http11Connection.class);
    private static final RateLimitedLog UNEXPECTED = RateLimitedLog.everyMinute(LOG);

    private enum State {
        READING,
        RESPONDING,
        ENDED
    }

    private final HttpHandler handler;
    private final ClientPortLimits limits;
    private final ClientConnection client;
    private final PortMemory memory;
    private final RequestDecoder decoder;
    private final @Nullable HttpResponse rejection;
    private final Queue<Object> pipelined = new ArrayDeque<>();
    private Reservation pipelinedMemory;
    private Reservation partialHeadMemory;
    private boolean isPipelineOverflowed;
    private State state = State.READING;
    private @Nullable HttpExchange request;
    private @Nullable Future<?> timer;
    private boolean catchingUp;
    private boolean draining;

    /// The request whose response is not complete yet.
    private @Nullable HttpExchange served;

    /// Serves `handler`, or, if `rejection` is set, responds with it and closes.
    Http11Connection(
            HttpHandler handler,
            ClientPortLimits limits,
            ClientConnection client,
            RequestDecoder decoder,
            @Nullable HttpResponse rejection) {
        this.handler = handler;
        this.limits = limits;
        this.client = client;
        this.memory = client.memory();
        this.pipelinedMemory = client.unclassifiedRequests().reservation();
        this.partialHeadMemory = client.unclassifiedRequests().reservation();
        this.decoder = decoder;
        this.rejection = rejection;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (rejection == null) {
            awaitRequest(context);
        } else {
            reject(context, rejection);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ClientConnection.Drain) {
            draining = true;
            if (state == State.READING && request == null) {
                context.close();
            }
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        switch (state) {
            case READING -> take(context, message);
            case RESPONDING -> {
                keep(message);
                client.throttle().setReading(false);
                limitWait(context);
            }
            case ENDED -> ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reservePartialHead(context);
        context.fireChannelReadComplete();
    }

    /// Reserves memory for what has arrived of the next request's head.
    private void reservePartialHead(ChannelHandlerContext context) {
        if (state != State.READING || request != null || !decoder.isWithinRequest()) {
            return;
        }
        partialHeadMemory.release();
        var bytes = HttpExchange.bytes(decoder.partialHead());
        var reserved = client.reserve(client.unclassifiedRequests(), bytes);
        if (reserved == null) {
            reject(context, HttpResponse.error(503, memory.requestsFull()));
        } else {
            partialHeadMemory = reserved;
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (served != null) {
            served.onWritabilityChanged();
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end();
        if (served != null) {
            served.onLost();
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        memory.checkOutOfMemory(failure);
        if (failure instanceof IOException) {
            LOG.debug("lost the connection to {}", context.channel().remoteAddress(), failure);
        } else {
            UNEXPECTED.unexpected("closing a client connection", failure);
        }
        context.close();
    }

    /// One read may contain thousands of requests. Those that exceed the budget are rejected when
    /// their turn comes.
    private void keep(Object message) {
        if (pipelinedMemory.bytes() == 0) {
            pipelinedMemory = client.unclassifiedRequests().reservation();
        }
        var bytes = HttpExchange.bytesOfPart(message);
        isPipelineOverflowed = isPipelineOverflowed || !pipelinedMemory.add(bytes);
        if (isPipelineOverflowed) {
            ReferenceCountUtil.release(message);
        } else {
            pipelined.add(message);
        }
    }

    private void take(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof io.netty.handler.codec.http.HttpRequest head) {
                partialHeadMemory.release();
                request = new HttpExchange(head, client);
                if (HttpUtil.isContentLengthSet(head) || HttpUtil.isTransferEncodingChunked(head)) {
                    awaitRequest(context); // The time that it was idle does not count for a body.
                }
                if (client.throttle().countRequest() || !request.isTrusted()) {
                    client.throttle().penalize(PENALTIES_PER_REQUEST);
                }
                if (request.waitsToContinue()) {
                    context.writeAndFlush(new DefaultFullHttpResponse(HTTP_1_1, CONTINUE));
                }
            }
            if (message instanceof HttpContent part && request != null) {
                request.add(part, this::pauseWhileWaiting);
                if (part instanceof LastHttpContent) {
                    respond(context, request);
                } else if (request.isWaiting()) {
                    pauseWhileWaiting();
                }
            }
        } catch (HttpRejection wrong) {
            reject(context, wrong.response());
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /// Reads a body only while it has memory.
    private void pauseWhileWaiting() {
        var isWaiting = state == State.READING && request != null && request.isWaiting();
        client.throttle().setReading(!isWaiting && pipelined.isEmpty());
    }

    private void respond(ChannelHandlerContext context, HttpExchange arrived) {
        state = State.RESPONDING;
        stopTimer();
        if (!pipelined.isEmpty()) {
            limitWait(context);
        }
        request = null;
        served = arrived;
        arrived.serve(handler, new Output(context, arrived));
    }

    /// The next request is processed only after the response has been sent. Otherwise a client that
    /// does not read could fill the heap with responses.
    private void readNext(ChannelHandlerContext context, boolean wasSent) {
        if (wasSent && state == State.RESPONDING) {
            state = State.READING;
            awaitRequest(context);
            catchUp(context);
        }
    }

    /// Disconnects a client that does not read its response.
    private void awaitReader(ChannelHandlerContext context, ChannelFuture sent) {
        stopTimer();
        if (!sent.isDone()) {
            var timeouts = limits.timeouts().responseTimeoutNanos();
            timer =
                    context.executor()
                            .schedule(
                                    () -> {
                                        HttpExchange.logSlowReader(client);
                                        context.close();
                                    },
                                    timeouts,
                                    NANOSECONDS);
        }
    }

    /// Processes pipelined requests. A handler that completes synchronously re-enters this method;
    /// the running loop then continues instead, so that the stack does not grow.
    private void catchUp(ChannelHandlerContext context) {
        if (catchingUp) {
            return;
        }
        catchingUp = true;
        while (state == State.READING && !pipelined.isEmpty()) {
            take(context, pipelined.remove());
        }
        catchingUp = false;
        if (state == State.ENDED || !pipelined.isEmpty()) {
            return;
        }
        pipelinedMemory.release();
        if (state == State.READING) {
            if (isPipelineOverflowed) {
                reject(context, HttpResponse.error(503, memory.requestsFull()));
            }
            reservePartialHead(context);
        }
        pauseWhileWaiting();
    }

    /// Pipelined requests hold memory, and the response ahead of them, such as a watch, may take
    /// days.
    private void limitWait(ChannelHandlerContext context) {
        if (timer == null) {
            var timeouts = limits.timeouts().requestTimeoutNanos();
            timer = context.executor().schedule(() -> context.close(), timeouts, NANOSECONDS);
        }
    }

    private void reject(ChannelHandlerContext context, HttpResponse response) {
        end();
        var encoded = encoded(handler.rejected(response), false);
        HttpUtil.setKeepAlive(encoded.headers(), HTTP_1_1, false);
        var sent = context.writeAndFlush(encoded);
        awaitReader(context, sent);
        sent.addListener(_ -> linger(context));
        client.throttle().setReading(true);
    }

    private void linger(ChannelHandlerContext context) {
        if (context.channel() instanceof DuplexChannel channel && channel.isActive()) {
            client.shutDownOutput();
            stopTimer();
            timer = context.executor().schedule(() -> context.close(), LINGER_NANOS, NANOSECONDS);
        } else {
            context.close();
        }
    }

    private void awaitRequest(ChannelHandlerContext context) {
        stopTimer();
        var timeouts = limits.timeouts().requestTimeoutNanos();
        timer = context.executor().schedule(() -> onRequestTimeout(context), timeouts, NANOSECONDS);
    }

    private void onRequestTimeout(ChannelHandlerContext context) {
        if (!decoder.isWithinRequest()) {
            context.close();
        } else {
            reject(context, HttpExchange.REQUEST_TIMEOUT);
        }
    }

    private void end() {
        stopTimer();
        endRequests();
    }

    private void endRequests() {
        if (request != null) {
            request.release();
        }
        state = State.ENDED;
        request = null;
        pipelined.forEach(ReferenceCountUtil::release);
        pipelined.clear();
        pipelinedMemory.release();
        partialHeadMemory.release();
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    /// Sends the response to one request.
    private final class Output implements HttpExchange.Output {
        private final ChannelHandlerContext context;
        private final HttpExchange exchange;
        private volatile @Nullable WebSocket socket;
        private boolean isLast;

        Output(ChannelHandlerContext context, HttpExchange exchange) {
            this.context = context;
            this.exchange = exchange;
        }

        @Override
        public void execute(Runnable task) {
            if (context.executor().inEventLoop()) {
                task.run();
            } else {
                context.executor().execute(task);
            }
        }

        @Override
        public void send(FullHttpResponse response, Runnable onWritten) {
            if (state == State.ENDED) {
                onWritten.run();
                return; // The client has disconnected.
            }
            if (exchange.isPenalty(response.status().code())) {
                client.throttle().penalize(PENALTIES_PER_REQUEST);
            }
            setKeepAlive(response, true);
            finish(context.writeAndFlush(response).addListener(_ -> onWritten.run()));
        }

        @Override
        public void refuse(HttpResponse response) {
            send(encoded(handler.rejected(response), exchange.isHead()), () -> {});
        }

        /// HTTP/1.0 has no chunked encoding: closing the connection ends the body.
        @Override
        public void begin(HttpMessage head) {
            socket = exchange.upgrade(context, head);
            if (socket != null) {
                isLast = true;
                return;
            }
            var hasChunks = exchange.version().equals(HTTP_1_1);
            HttpUtil.setTransferEncodingChunked(head, hasChunks);
            setKeepAlive(head, hasChunks);
            context.writeAndFlush(head);
        }

        private void setKeepAlive(HttpMessage head, boolean isPossible) {
            isLast = !isPossible || draining || !exchange.keepsAlive();
            HttpUtil.setKeepAlive(head.headers(), exchange.version(), !isLast);
        }

        @Override
        public boolean isWritable() {
            return context.channel().isWritable();
        }

        @Override
        public void write(ByteBuf chunk, Runnable onWritten) {
            var upgraded = socket;
            context.writeAndFlush(
                            upgraded == null
                                    ? new DefaultHttpContent(chunk)
                                    : upgraded.frame(chunk))
                    .addListener(_ -> onWritten.run());
        }

        @Override
        public void end() {
            var upgraded = socket;
            finish(
                    upgraded == null
                            ? context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                            : upgraded.end());
        }

        private void finish(ChannelFuture sent) {
            served = null;
            awaitReader(context, sent);
            if (isLast || draining) {
                endRequests();
                sent.addListener(_ -> context.close());
            } else {
                sent.addListener(_ ->
                        client.throttle().afterPause(() -> readNext(context, sent.isSuccess())));
            }
        }

        @Override
        public void abort() {
            context.close();
        }
    }
}
