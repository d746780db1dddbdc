package io.balsa.server.port.http2;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2FrameWriter;

import org.jspecify.annotations.Nullable;

import java.util.function.LongSupplier;

/// Acknowledges the pings of one connection. Confined to its event loop.
///
/// A gRPC client sends a ping whenever it receives data and has none outstanding, to size its
/// flow-control window. Each would wake both sides once more per response. So while the connection
/// carries little data, such pings are acknowledged at most ten times a second. Any other ping is
/// acknowledged at once.
final class PingResponses {
    private static final long INTERVAL_NANOS = MILLISECONDS.toNanos(100);

    /// Half of the initial window. With more in flight, the client should soon widen it.
    private static final int LITTLE_BYTES = 32 << 10;

    private final Http2FrameWriter writer;
    private final ChannelHandlerContext context;
    private final LongSupplier sentBytes;
    private long acknowledgedAt;
    private long sentBytesThen;
    private @Nullable Long delayed;

    /// @param sentBytes of all responses so far
    PingResponses(Http2FrameWriter writer, ChannelHandlerContext context, LongSupplier sentBytes) {
        this.writer = writer;
        this.context = context;
        this.sentBytes = sentBytes;
        this.acknowledgedAt = now() - INTERVAL_NANOS;
    }

    /// The caller flushes when it has read all frames.
    ///
    /// @param followsData whether anything was sent since the previous ping
    void onPing(long data, boolean followsData) {
        var nanos = acknowledgedAt + INTERVAL_NANOS - now();
        var isLittle = sentBytes.getAsLong() - sentBytesThen < LITTLE_BYTES;
        if (followsData && isLittle && nanos > 0 && delayed == null) {
            delayed = data;
            var _ = context.executor().schedule(this::onDue, nanos, NANOSECONDS);
        } else {
            acknowledgeDelayed();
            acknowledge(data);
        }
    }

    private void onDue() {
        acknowledgeDelayed();
        context.flush();
    }

    private void acknowledgeDelayed() {
        if (delayed != null) {
            acknowledge(delayed);
            delayed = null;
        }
    }

    private void acknowledge(long data) {
        var _ = writer.writePing(context, true, data, context.newPromise());
        acknowledgedAt = now();
        sentBytesThen = sentBytes.getAsLong();
    }

    private long now() {
        return context.executor().ticker().nanoTime();
    }
}
