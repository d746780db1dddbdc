package io.balsa.server.port.http2;

import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;
import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;
import static io.netty.handler.codec.http2.Http2CodecUtil.writeFrameHeader;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.EventExecutor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Writes the responses of one HTTP/2 connection. Any thread may queue frames, which the event loop
/// writes in order, with one flush for all that have queued up.
///
/// Netty's encoder gives each frame two buffers, several promises and a turn in the flow
/// controller, which costs more than a small request itself. So a small frame that flow control
/// would not hold back is appended to a *batch*: one buffer for the responses of all streams. It
/// uses Netty's HPACK encoder and is charged to Netty's windows. Every other frame goes through
/// Netty's encoder, after the batch.
@SuppressWarnings("FutureReturnValueIgnored") // If a write fails, the connection closes.
public final class Http2Output {
    /// A batch is handed to the channel at this size, so that its writability is up to date.
    private static final int BATCH_BYTES = 64 << 10;

    /// After this many frames, the other connections of the event loop get a turn.
    private static final int FRAMES_PER_TURN = 1_024;

    /// The approximate memory of a frame of headers that waits, and of the stream that it keeps
    /// alive.
    private static final int HEADERS_FRAME_BYTES = 1 << 10;

    private static final int HEADER_OVERHEAD_BYTES = 32;

    private static final Http2Flags NO_FLAGS = new Http2Flags();
    private static final Http2Flags END_STREAM = new Http2Flags().endOfStream(true);
    private static final Http2Flags END_HEADERS = new Http2Flags().endOfHeaders(true);
    private static final Http2Flags END_BOTH =
            new Http2Flags().endOfHeaders(true).endOfStream(true);

    /// A part of a response.
    public sealed interface Frame {
        Http2Stream stream();

        /// Whether it ends the response.
        boolean isLast();
    }

    /// The headers of a response, or its trailers.
    ///
    /// @param isSmall whether the headers are known to fit into one frame
    public record Headers(Http2Stream stream, Http2Headers headers, boolean isSmall, boolean isLast)
            implements Frame {}

    /// A part of the body.
    ///
    /// @param bytes of any size; the output releases them
    /// @param onWritten runs on the event loop, exactly once, when they were written or dropped
    public record Data(Http2Stream stream, ByteBuf bytes, boolean isLast, Runnable onWritten)
            implements Frame {}

    private final Http2Handler handler;
    private final ChannelHandlerContext context;
    private final Http2Connection connection;
    private final Http2RemoteFlowController windows;
    private final Http2HeadersEncoder hpack;
    private final StreamLimit streams;

    /// Marks a stream whose last frame has been written. Later ones are dropped.
    private final Http2Connection.PropertyKey endedKey;

    private final Http2Connection.PropertyKey respondedKey;

    private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isTurnDue = new AtomicBoolean();

    // Confined to the event loop. There is a batch only during a turn.
    private @Nullable ByteBuf batch;
    private List<Frame> batched = new ArrayList<>();

    private long unsentHeaderBytes;
    private long frames;
    private long dataBytes;

    Http2Output(Http2Handler handler, ChannelHandlerContext context, StreamLimit streams) {
        this.streams = streams;
        this.handler = handler;
        this.context = context;
        this.connection = handler.connection();
        this.endedKey = connection.newKey();
        this.respondedKey = connection.newKey();
        this.windows = handler.encoder().flowController();
        this.hpack = (Http2HeadersEncoder) handler.encoder().configuration().headersConfiguration();
    }

    public EventExecutor eventLoop() {
        return context.executor();
    }

    /// Queues a frame without waking the event loop, because a [#send] will follow soon.
    public void queue(Frame frame) {
        queue.add(frame);
    }

    /// Queues a frame, and has the event loop write it.
    public void send(Frame frame) {
        queue.add(frame);
        scheduleTurn();
    }

    /// Lets the client send more on a stream whose exchange has caught up. Event loop only.
    public void resumeInput(Http2Stream stream) {
        var input = handler.decoder().flowController();
        try {
            if (input.consumeBytes(stream, input.unconsumedBytes(stream))) {
                context.flush();
            }
        } catch (Http2Exception failure) {
            handler.onError(context, true, failure);
        }
    }

    /// Lets the client have more bytes in flight on a stream, from now on. Event loop only.
    public void widenInput(Http2Stream stream, int bytes) {
        try {
            handler.decoder().flowController().incrementWindowSize(stream, bytes);
            context.flush();
        } catch (Http2Exception failure) {
            handler.onError(context, true, failure);
        }
    }

    /// A stream may stay open for days, so no other may have to wait for it.
    public void onLasting(Http2Stream stream) {
        execute(() -> streams.onLasting(stream));
    }

    /// Has the client send fewer requests at once, and this one again, of which nothing has been
    /// executed (RFC 9113 §8.7). Event loop only.
    ///
    /// @return false if that has not helped before. The stream is then left as it is
    public boolean postpone(Http2Stream stream) {
        var canWait = streams.close(stream);
        if (canWait) {
            execute(() -> reset(stream, Http2Error.REFUSED_STREAM));
        }
        return canWait;
    }

    /// Ends the connection, and tells the client that this stream and all later ones were not
    /// processed (RFC 9113 §6.8). gRPC then retries them on another. Event loop only.
    public void goAwayBefore(Http2Stream stream) {
        handler.leave(context, Math.max(0, stream.id() - 2));
    }

    /// Abandons a stream, with whatever has not been written. Event loop only.
    public void reset(Http2Stream stream, Http2Error error) {
        if (stream.state() != Http2Stream.State.CLOSED) {
            handler.resetStream(context, stream.id(), error.code(), context.newPromise());
            stream.close(); // Netty would wait until the client has read the reset.
            context.flush();
        }
    }

    /// The memory of the headers and trailers that the client has not read. Data is charged by its
    /// sender. Event loop only.
    long unsentHeaderBytes() {
        return unsentHeaderBytes;
    }

    /// Has the event loop write or drop what is queued.
    public void scheduleTurn() {
        if (isTurnDue.compareAndSet(false, true)) {
            execute(this::turn);
        }
    }

    /// Runs a task on the event loop, unless the port has been closed.
    public void execute(Runnable task) {
        try {
            context.executor().execute(task);
        } catch (RejectedExecutionException _) {
            // A service may respond after that.
        }
    }

    private void turn() {
        isTurnDue.set(false);
        try {
            for (var i = 0; i < FRAMES_PER_TURN && !queue.isEmpty(); i++) {
                write(queue.remove());
            }
            endBatch();
            handler.flush(context);
        } catch (Http2Exception | RuntimeException | OutOfMemoryError failure) {
            endBatch();
            context.pipeline().fireExceptionCaught(failure);
        }
        if (!queue.isEmpty()) {
            scheduleTurn();
        }
    }

    private void write(Frame frame) throws Http2Exception {
        var stream = frame.stream();
        if (!stream.state().localSideOpen()
                || stream.isResetSent()
                || stream.getProperty(endedKey) != null) {
            drop(frame);
            return;
        }
        frames++;
        dataBytes += frame instanceof Data data ? data.bytes.readableBytes() : 0;
        stream.setProperty(respondedKey, true);
        if (frame.isLast()) {
            stream.setProperty(endedKey, true);
        }

        unsentHeaderBytes += headerBytes(frame);
        var isNext = !windows.hasFlowControlled(stream);
        switch (frame) {
            case Headers headers when isNext && headers.isSmall -> append(headers);
            case Data data when isNext && fits(data) -> append(data);
            case Headers(_, var headers, _, var isLast) -> {
                endBatch();
                handler.encoder()
                        .writeHeaders(
                                context, stream.id(), headers, 0, isLast, context.newPromise())
                        .addListener(_ -> onWritten(frame));
            }
            case Data(_, var bytes, var isLast, _) -> {
                endBatch();
                handler.encoder()
                        .writeData(context, stream.id(), bytes, 0, isLast, context.newPromise())
                        .addListener(_ -> onWritten(frame));
            }
        }
    }

    /// How many parts of responses have been written. Event loop only.
    long frames() {
        return frames;
    }

    /// How many bytes of bodies have been written. Event loop only.
    long dataBytes() {
        return dataBytes;
    }

    /// Whether any frame of the stream has been written.
    boolean hasResponded(Http2Stream stream) {
        return stream.getProperty(respondedKey) != null;
    }

    private static void drop(Frame frame) {
        if (frame instanceof Data data) {
            data.bytes.release();
            data.onWritten.run();
        }
    }

    private void onWritten(Frame frame) {
        unsentHeaderBytes -= headerBytes(frame);
        if (frame instanceof Data data) {
            data.onWritten.run();
        }
    }

    private static long headerBytes(Frame frame) {
        return frame instanceof Headers headers
                ? HEADERS_FRAME_BYTES + (headers.isSmall ? 0 : bytes(headers.headers))
                : 0;
    }

    /// The size of headers as HTTP/2 counts it, which is about their memory.
    public static long bytes(Http2Headers headers) {
        var bytes = 0L;
        for (var header : headers) {
            bytes += header.getKey().length() + header.getValue().length() + HEADER_OVERHEAD_BYTES;
        }
        return bytes;
    }

    private boolean fits(Data data) {
        var size = data.bytes.readableBytes();
        return size <= DEFAULT_MAX_FRAME_SIZE
                && size <= windows.windowSize(data.stream)
                && size <= windows.windowSize(connection.connectionStream())
                && context.channel().isWritable();
    }

    private void append(Headers frame) throws Http2Exception {
        var out = batchFor(frame);
        var start = out.writerIndex();
        var flags = frame.isLast ? END_BOTH : END_HEADERS;
        writeFrameHeader(out, 0, Http2FrameTypes.HEADERS, flags, frame.stream.id());
        hpack.encodeHeaders(frame.stream.id(), frame.headers, out);
        out.setMedium(start, out.writerIndex() - start - FRAME_HEADER_LENGTH);
    }

    private void append(Data frame) throws Http2Exception {
        var size = frame.bytes.readableBytes();
        try {
            var out = batchFor(frame);
            var flags = frame.isLast ? END_STREAM : NO_FLAGS;
            writeFrameHeader(out, size, Http2FrameTypes.DATA, flags, frame.stream.id());
            out.writeBytes(frame.bytes);
        } finally {
            frame.bytes.release();
        }
        windows.incrementWindowSize(frame.stream, -size);
        windows.incrementWindowSize(connection.connectionStream(), -size);
    }

    private ByteBuf batchFor(Frame frame) {
        if (batch != null && batch.writerIndex() >= BATCH_BYTES) {
            endBatch();
        }
        if (batch == null) {
            batch = context.alloc().ioBuffer();
        }
        batched.add(frame);
        return batch;
    }

    private void endBatch() {
        if (batch == null) {
            return;
        }
        var all = batched;
        var bytes = batch;
        batch = null;
        batched = new ArrayList<>();
        var written = context.write(bytes);
        written.addListener(_ -> onWritten(all, written));
    }

    private void onWritten(List<Frame> all, ChannelFuture written) {
        for (var frame : all) {
            onWritten(frame);
            if (frame.isLast()) {
                handler.closeStreamLocal(frame.stream(), written);
            }
        }
    }
}
