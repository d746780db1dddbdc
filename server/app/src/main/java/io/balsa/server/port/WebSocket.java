package io.balsa.server.port;

import static io.balsa.server.port.http.HttpResponse.StreamedBody.MESSAGE_BYTES_MAX;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.limit.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Queue;

/// A WebSocket (RFC 6455) that carries a streamed response, one message for each line, and further
/// requests. Confined to the connection's event loop, except for [#frame].
@SuppressWarnings("FutureReturnValueIgnored") // See Http11Connection.
final class WebSocket extends SimpleChannelInboundHandler<WebSocketFrame> {
    /// The approximate memory of a waiting message, in addition to its bytes.
    private static final int MESSAGE_BYTES = 64;

    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String BEARER = "Bearer";

    private final ChannelHandlerContext http;
    private final HttpExchange exchange;
    private final ClientConnection client;

    /// What is left of one read. There is no other until it is empty.
    private final Queue<byte[]> waiting = new ArrayDeque<>();

    /// Its memory is part of the stream's.
    private final ByteArrayOutputStream arriving = new ByteArrayOutputStream();

    private final Reservation waitingMemory;
    private boolean isDelivering;
    private volatile boolean isWithinMessage;

    /// Sends `response`, and changes the protocol.
    ///
    /// @param http the context of the connection's last handler
    WebSocket(
            ChannelHandlerContext http,
            HttpRequest request,
            HttpMessage response,
            HttpExchange exchange,
            ClientConnection client) {
        this.http = http;
        this.exchange = exchange;
        this.client = client;
        waitingMemory = client.unclassifiedRequests().reservation();
        response.headers()
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE)
                .set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET)
                .set(HttpHeaderNames.SEC_WEBSOCKET_ACCEPT, accepted(request));
        if (token(request) != null) {
            response.headers().set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, BEARER);
        }
        http.writeAndFlush(response);
        http.pipeline().addBefore(http.name(), null, this);
        http.pipeline()
                .replace(HttpResponseEncoder.class, null, new WebSocket13FrameEncoder(false));
        http.pipeline()
                .replace(
                        RequestDecoder.class,
                        null,
                        new WebSocket13FrameDecoder(true, false, MESSAGE_BYTES_MAX));
    }

    static boolean isUpgrade(HttpRequest request) {
        var headers = request.headers();
        return headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
                && request.method().equals(HttpMethod.GET)
                && headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)
                && headers.contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "13", false);
    }

    /// A browser cannot set `Authorization`. As with etcd, it offers the protocols `Bearer` and its
    /// token.
    static @Nullable String token(HttpRequest request) {
        var offered = request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, "");
        return offered.startsWith(BEARER + ",")
                ? offered.substring(BEARER.length() + 1).strip()
                : null;
    }

    private static String accepted(HttpRequest request) {
        var key = request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_KEY) + ACCEPT_SUFFIX;
        try {
            var hash = MessageDigest.getInstance("SHA-1").digest(key.getBytes(US_ASCII));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// The frame for the next chunk of the response. Call it on one thread at a time.
    WebSocketFrame frame(ByteBuf chunk) {
        var isLast = chunk.isReadable() && chunk.getByte(chunk.writerIndex() - 1) == '\n';
        var text = isLast ? chunk.writerIndex(chunk.writerIndex() - 1) : chunk;
        var isFirst = !isWithinMessage;
        isWithinMessage = !isLast;
        return isFirst
                ? new TextWebSocketFrame(isLast, 0, text)
                : new ContinuationWebSocketFrame(isLast, 0, text);
    }

    /// Ends the response.
    ChannelFuture end() {
        if (isWithinMessage) {
            http.write(new ContinuationWebSocketFrame());
        }
        return http.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        if (!context.channel().isActive()) {
            return; // The rest of a read, after a close.
        }
        if (client.throttle().countRequest() || !exchange.isTrusted()) {
            client.throttle().penalize(1);
        }
        switch (frame) {
            case CloseWebSocketFrame _ -> close(WebSocketCloseStatus.NORMAL_CLOSURE);
            case PingWebSocketFrame _ when context.channel().isWritable() ->
                    context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
            case PingWebSocketFrame _, PongWebSocketFrame _ -> {}
            default -> collect(frame);
        }
    }

    private void collect(WebSocketFrame fragment) {
        if (arriving.size() + fragment.content().readableBytes() > MESSAGE_BYTES_MAX) {
            close(WebSocketCloseStatus.MESSAGE_TOO_BIG);
            return;
        }
        arriving.writeBytes(ByteBufUtil.getBytes(fragment.content()));
        if (fragment.isFinalFragment()) {
            keep(arriving.toByteArray());
            arriving.reset();
        }
    }

    private void keep(byte[] message) {
        if (!waitingMemory.add(MESSAGE_BYTES + message.length)) {
            close(WebSocketCloseStatus.TRY_AGAIN_LATER);
            return;
        }
        waiting.add(message);
        if (!isDelivering) {
            deliverNext();
        }
    }

    private void deliverNext() {
        var message = waiting.poll();
        isDelivering = message != null;
        client.throttle().setReading(!isDelivering);
        if (message == null) {
            waitingMemory.release();
        } else {
            exchange.receive(
                    ByteBuffer.wrap(message), () -> http.executor().execute(this::deliverNext));
        }
    }

    private void close(WebSocketCloseStatus status) {
        http.writeAndFlush(new CloseWebSocketFrame(status));
        http.close();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ClientConnection.Drain) {
            close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE);
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof DecoderException) { // Too large, or malformed.
            close(WebSocketCloseStatus.POLICY_VIOLATION);
        } else {
            context.fireExceptionCaught(failure);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.clear();
        waitingMemory.release();
        context.fireChannelInactive();
    }
}
