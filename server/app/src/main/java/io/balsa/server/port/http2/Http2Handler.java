package io.balsa.server.port.http2;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Exception.StreamException;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// One HTTP/2 connection. Netty parses its frames, and does HPACK, flow control and flood
/// protection. This class passes each stream to its [Http2Exchange], and bounds what belongs to
/// none: incomplete frames, unread headers and acknowledgements, and frames that only cost time.
///
/// One timer checks all streams, so the common request needs no timer of its own. Confined to the
/// connection's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // If a write fails, the connection closes.
public final class Http2Handler extends Http2ConnectionHandler {
    /// The connection's window is refilled at once, so a stream that waits holds up no other.
    private static final int WINDOW_BYTES = 1 << 20;

    /// Netty's flow controller hands the socket at most this much per system call, and each call
    /// wakes the client. These bytes are in memory already, and charged to their senders.
    private static final WriteBufferWaterMark WRITE_BYTES =
            new WriteBufferWaterMark(256 << 10, 512 << 10);

    /// Within this window, a client may cancel as many calls before their responses begin as it has
    /// ever had open, and [#RESETS_MAX] more. More resets are treated as a rapid-reset attack.
    private static final int RESETS_WINDOW_SECONDS = 10;

    private static final int RESETS_MAX = 8_192;

    /// These bound how late a timeout is noticed.
    private static final int CHECKS_PER_TIMEOUT = 8;

    private static final long CHECK_NANOS_MAX = SECONDS.toNanos(1);

    /// A client cannot know at once that its stream was reset.
    private static final int IGNORED_FRAMES_PER_PENALTY = 8;

    /// How long a client has to read why its connection is closed.
    private static final long LINGER_NANOS = SECONDS.toNanos(1);

    private static final long KEEP_ALIVE_PING = 1;
    private static final long DRAIN_PING = 2;

    private static final Logger LOG = LoggerFactory.getLogger(Http2Handler.class);
    private static final RateLimitedLog UNEXPECTED = RateLimitedLog.everyMinute(LOG);

    private final ClientConnection client;
    private final ClientPortLimits limits;
    private final StreamLimit streams;
    private final UnsentWrites writes = new UnsentWrites();
    private final Http2Connection.PropertyKey exchangeKey = connection().newKey();

    private @Nullable ChannelHandlerContext own;
    private Runnable onFull = () -> {};
    private LongSupplier unsentBytes = () -> 0;

    /// Disconnects the client unless it sends its settings, or later anything after a ping.
    private @Nullable Future<?> silenceTimer;

    private boolean hasSettings;
    private boolean isFailed;
    private boolean isCheckDue;
    private int ignoredFrames;

    /// Frames that were in flight when this side reset their stream are no error.
    private int lastResetStream;

    private Http2Handler(
            Http2ConnectionDecoder decoder,
            Http2ConnectionEncoder encoder,
            Http2Settings settings,
            ClientConnection client) {
        super(decoder, encoder, settings);
        this.client = client;
        this.limits = client.limits();
        this.streams = new StreamLimit(connection(), client, this::announce);
    }

    /// Adds a handler after `previous`, and sends the server's preface.
    ///
    /// @param onFull reports that the connection is closed for lack of memory
    public static void addAfter(
            ChannelHandlerContext previous,
            ClientConnection client,
            Function<Http2Output, Http2Exchange.Factory> exchanges,
            Runnable onFull) {
        var limits = client.limits();
        var pipeline = previous.pipeline();
        var handler = new Builder(client).build();
        var silenceNanos = limits.keepAlive().intervalNanos();
        previous.channel().config().setWriteBufferWaterMark(WRITE_BYTES);
        pipeline.addAfter(previous.name(), null, handler);
        pipeline.addAfter(previous.name(), null, handler.writes);
        pipeline.addAfter(
                previous.name(), null, new IdleStateHandler(silenceNanos, 0, 0, NANOSECONDS));
        handler.onFull = onFull;
        handler.begin(pipeline.context(handler), exchanges);
    }

    private void begin(
            ChannelHandlerContext context, Function<Http2Output, Http2Exchange.Factory> exchanges) {
        own = context;
        var output = new Http2Output(this, context, streams);
        unsentBytes = () -> output.unsentHeaderBytes() + writes.bytes();
        var pings = new PingResponses(encoder(), context, output::dataBytes);
        decoder().frameListener(new Frames(exchanges.apply(output), output, pings));
        connection()
                .addListener(
                        new Http2ConnectionAdapter() {
                            @Override
                            public void onStreamClosed(Http2Stream stream) {
                                var exchange = exchange(stream);
                                if (exchange != null) {
                                    exchange.onClosed();
                                }
                                streams.onClosed(stream);
                            }
                        });
        silenceTimer = client.throttle().disconnectAfter(limits.timeouts().handshakeTimeoutNanos());
        try {
            var more = WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE;
            decoder().flowController().incrementWindowSize(connection().connectionStream(), more);
        } catch (Http2Exception failure) {
            onError(context, true, failure);
        }
    }

    private void announce(int streamsMax) {
        var context = requireNonNull(own);
        var limit = Math.min(streamsMax, limits.callsPerConnectionMax());
        var settings = new Http2Settings().maxConcurrentStreams(limit);
        // Netty would wait for the acknowledgement, which a client may send after its next calls.
        connection()
                .remote()
                .maxActiveStreams(Math.max(limit, connection().remote().maxActiveStreams()));
        encoder().writeSettings(context, settings, context.newPromise());
        context.executor().execute(context::flush); // A flush may be what has closed a stream.
    }

    private @Nullable Http2Exchange exchange(Http2Stream stream) {
        return stream.getProperty(exchangeKey);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        writes.setDecoding(true);
        try {
            super.channelRead(context, bytes);
        } finally {
            writes.setDecoding(false);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        if (silenceTimer != null && hasSettings) {
            silenceTimer.cancel(false);
            silenceTimer = null;
        }
        super.channelReadComplete(context);
        reserve();
    }

    /// An incomplete frame pins the buffer in which it arrived. If memory is short, that is cut
    /// down to the frame.
    private void reserve() {
        var pinned = internalBuffer();
        if (holds(pinned)) {
            return;
        }
        if (pinned.isReadable() && pinned.refCnt() == 1) {
            pinned.discardReadBytes().capacity(pinned.readableBytes());
        }
        if (!holds(pinned)) {
            onFull.run();
            client.throttle().disconnect();
        }
    }

    private boolean holds(ByteBuf pinned) {
        return client.holdInput(pinned.capacity() + unsentBytes.getAsLong());
    }

    private void scheduleCheck(ChannelHandlerContext context) {
        if (!isCheckDue) {
            isCheckDue = true;
            var nanos = limits.timeouts().requestTimeoutNanos() / CHECKS_PER_TIMEOUT;
            context.executor()
                    .schedule(() -> check(context), Math.min(nanos, CHECK_NANOS_MAX), NANOSECONDS);
        }
    }

    private void check(ChannelHandlerContext context) {
        var now = System.nanoTime();
        isCheckDue = false;

        try {
            connection()
                    .forEachActiveStream(stream -> {
                        var exchange = exchange(stream);
                        if (exchange != null && exchange.checkTimeouts(now)) {
                            scheduleCheck(context);
                        }
                        return true;
                    });
        } catch (Http2Exception failure) {
            onError(context, true, failure);
        }
        reserve();
        if (unsentBytes.getAsLong() > 0) {
            scheduleCheck(context);
        }
    }

    /// A response that ends before its request tells the client to send no more (RFC 9113 §8.1).
    @Override
    public void closeStreamLocal(Http2Stream stream, ChannelFuture written) {
        if (stream.state() != Http2Stream.State.OPEN) {
            super.closeStreamLocal(stream, written);
            return;
        }
        var context = written.channel().pipeline().context(this);
        if (context != null) {
            resetStream(context, stream.id(), Http2Error.NO_ERROR.code(), context.newPromise());
            context.flush();
        }
    }

    @Override
    public ChannelFuture resetStream(
            ChannelHandlerContext context, int stream, long error, ChannelPromise promise) {
        if (connection().stream(stream) != null) {
            lastResetStream = Math.max(lastResetStream, stream);
        }
        return super.resetStream(context, stream, error, promise);
    }

    @Override
    protected void onStreamError(
            ChannelHandlerContext context,
            boolean isOutbound,
            Throwable cause,
            StreamException error) {
        var isLate = error.error() == Http2Error.STREAM_CLOSED;
        if (isLate && error.streamId() <= lastResetStream) {
            client.throttle().penalize(++ignoredFrames % IGNORED_FRAMES_PER_PENALTY == 0 ? 1 : 0);
        } else if (isLate && reusesStreamId(error)) {
            var reused = Http2Exception.connectionError(Http2Error.PROTOCOL_ERROR, "old stream ID");
            onConnectionError(context, isOutbound, reused, reused);
        } else {
            lastResetStream = Math.max(lastResetStream, isLate ? 0 : error.streamId());
            client.throttle().penalize(isOutbound ? 0 : 1);
            super.onStreamError(context, isOutbound, cause, error);
        }
    }

    /// Stream IDs must increase (RFC 9113 §5.1.1). Netty treats a request with an old one like any
    /// late frame, and only its message tells them apart.
    private static boolean reusesStreamId(StreamException error) {
        return String.valueOf(error.getMessage()).startsWith("Received HEADERS frame");
    }

    @Override
    protected void onConnectionError(
            ChannelHandlerContext context,
            boolean isOutbound,
            Throwable cause,
            @Nullable Http2Exception error) {
        client.memory().checkOutOfMemory(cause);
        if (error == null && !(cause instanceof IOException)) {
            UNEXPECTED.unexpected("closing a client connection", cause);
        }
        if (!isFailed) {
            isFailed = true;
            client.throttle().disconnectAfter(LINGER_NANOS);
            super.onConnectionError(context, isOutbound, cause, error);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof IOException) {
            LOG.debug("lost the connection to {}", client.address(), failure);
            client.throttle().disconnect();
        } else {
            onError(context, false, failure);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            // Calls that are in flight still get served: the ping's response follows them.
            case ClientConnection.Drain _ -> {
                goAway(context, Integer.MAX_VALUE);
                ping(context, DRAIN_PING);
            }
            case IdleStateEvent _ when silenceTimer == null -> {
                silenceTimer = client.throttle().disconnectAfter(limits.keepAlive().timeoutNanos());
                ping(context, KEEP_ALIVE_PING);
            }
            default -> context.fireUserEventTriggered(event);
        }
    }

    private void goAway(ChannelHandlerContext context, int lastStream) {
        var error = Http2Error.NO_ERROR.code();
        goAway(context, lastStream, error, Unpooled.EMPTY_BUFFER, context.newPromise());
    }

    void leave(ChannelHandlerContext context, int lastStream) {
        goAway(context, lastStream);
        context.flush();
        client.throttle().disconnectAfter(LINGER_NANOS);
    }

    private void ping(ChannelHandlerContext context, long data) {
        encoder().writePing(context, false, data, context.newPromise());
        context.flush();
    }

    private final class Frames extends Http2FrameAdapter {
        private final Http2Exchange.Factory exchanges;
        private final Http2Output output;

        private final PingResponses pings;
        private long framesAtPing;
        private int lastStream;
        private int earlyResets;
        private int streamsPeak;
        private long resetsSinceNanos = System.nanoTime();

        Frames(Http2Exchange.Factory exchanges, Http2Output output, PingResponses pings) {
            this.pings = pings;
            this.output = output;
            this.exchanges = exchanges;
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast)
                throws Http2Exception {
            var stream = connection().stream(id);
            if (id > lastStream) { // Otherwise these are trailers.
                lastStream = id;
                streamsPeak = Math.max(streamsPeak, connection().numActiveStreams());
                stream.setProperty(exchangeKey, exchanges.begin(stream, headers));
            }
            onRead(context, exchange(stream), isLast);
        }

        @Override
        public int onDataRead(
                ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            var size = data.readableBytes() + padding;
            var exchange = exchange(connection().stream(id));
            var wantsMore = exchange == null || exchange.onData(data);
            onRead(context, exchange, isLast);
            return wantsMore ? size : 0;
        }

        private void onRead(
                ChannelHandlerContext context, @Nullable Http2Exchange exchange, boolean isLast) {
            scheduleCheck(context);
            if (exchange != null && isLast) {
                exchange.onEndOfRequest();
            }
        }

        /// Clients end a stream by resetting it, once they have what they wanted.
        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long error)
                throws Http2Exception {
            if (output.hasResponded(connection().stream(id))) {
                return;
            }
            var now = System.nanoTime();
            if (now - resetsSinceNanos >= SECONDS.toNanos(RESETS_WINDOW_SECONDS)) {
                resetsSinceNanos = now;
                earlyResets = 0;
            }
            if (++earlyResets
                    > Math.min(2L * limits.callsPerConnectionMax(), RESETS_MAX + streamsPeak)) {
                throw Http2Exception.connectionError(
                        Http2Error.ENHANCE_YOUR_CALM,
                        "too many calls were reset without a response");
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) {
            hasSettings = true;
            client.throttle().penalize(1);
        }

        @Override
        public void onSettingsAckRead(ChannelHandlerContext context) {
            streams.onAcknowledged();
        }

        /// gRPC clients measure the bandwidth with a ping whenever they receive data.
        @Override
        public void onPingRead(ChannelHandlerContext context, long data) {
            var followsData = output.frames() > framesAtPing;
            client.throttle().penalize(followsData ? 0 : 1);
            framesAtPing = output.frames();
            pings.onPing(data, followsData);
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
            if (data == DRAIN_PING && connection().goAwaySent()) {
                goAway(context, connection().remote().lastStreamCreated());
                context.channel().close();
            }
        }

        @Override
        public void onGoAwayRead(
                ChannelHandlerContext context, int last, long error, ByteBuf reason) {
            client.throttle().penalize(1);
        }
    }

    private static final class Builder
            extends AbstractHttp2ConnectionHandlerBuilder<Http2Handler, Builder> {
        private final ClientConnection client;

        Builder(ClientConnection client) {
            this.client = client;
        }

        @Override
        protected Http2Handler build() {
            var streamsMax = client.limits().callsPerConnectionMax();
            connection(newConnection());
            initialSettings(
                    new Http2Settings()
                            .initialWindowSize(client.streamWindowBytes())
                            .maxConcurrentStreams(Math.min(client.callsMax(), streamsMax))
                            .maxHeaderListSize(client.limits().httpHeadBytesMax()));
            validateRequiredPseudoHeaders(true);
            encoderIgnoreMaxHeaderListSize(true);
            decoderEnforceMaxRstFramesPerWindow(0, 0); // It would count every reset.
            encoderEnforceMaxRstFramesPerWindow(
                    Math.min(2 * streamsMax, RESETS_MAX), RESETS_WINDOW_SECONDS);
            autoAckPingFrame(false);
            gracefulShutdownTimeoutMillis(-1);
            frameListener(new Http2FrameAdapter());
            return super.build();
        }

        /// All streams have the same priority, and one that is not read holds up no other.
        private static Http2Connection newConnection() {
            var connection = new DefaultHttp2Connection(true);
            var turns = new UniformStreamByteDistributor(connection);
            turns.minAllocationChunk(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            connection
                    .remote()
                    .flowController(new DefaultHttp2RemoteFlowController(connection, turns));
            connection
                    .local()
                    .flowController(new DefaultHttp2LocalFlowController(connection, 0.5f, true));
            return connection;
        }

        @Override
        protected Http2Handler build(
                Http2ConnectionDecoder decoder,
                Http2ConnectionEncoder encoder,
                Http2Settings settings) {
            return new Http2Handler(decoder, encoder, settings, client);
        }
    }

    /// The request and the response on one HTTP/2 stream. [Http2Handler] calls it on the event
    /// loop.
    public interface Http2Exchange {
        /// Begins the exchanges of one connection.
        @FunctionalInterface
        interface Factory {
            /// Returns null if the request was rejected.
            @Nullable Http2Exchange begin(Http2Stream stream, Http2Headers headers)
                    throws Http2Exception;
        }

        /// Receives the next part of the request's body, which it must not retain.
        ///
        /// @return false to keep the client from sending more, until [Http2Output#resumeInput]
        boolean onData(ByteBuf data);

        void onEndOfRequest();

        /// Ends the exchange if it has timed out.
        ///
        /// @return whether it may still time out
        boolean checkTimeouts(long nowNanos);

        /// The stream has closed: both sides have ended it, one has reset it, or the connection is
        /// lost.
        void onClosed();
    }

    /// Counts Netty's own responses to pings, settings and malformed streams that the socket has
    /// not taken yet. Netty writes them while it decodes, whether or not the client reads. Confined
    /// to the event loop.
    static final class UnsentWrites extends ChannelOutboundHandlerAdapter {
        /// A small buffer, a promise, and a place in a queue.
        private static final int WRITE_BYTES = 300;

        private boolean isDecoding;
        private int count;
        private final ChannelFutureListener onSent = _ -> count--;

        @Override
        public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
            count += isDecoding ? 1 : 0;
            var _ =
                    context.write(
                            bytes, isDecoding ? promise.unvoid().addListener(onSent) : promise);
        }

        void setDecoding(boolean isDecoding) {
            this.isDecoding = isDecoding;
        }

        long bytes() {
            return (long) count * WRITE_BYTES;
        }
    }
}
