package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.server.net.http.StreamedBody;
import io.balsa.server.net.limit.MemoryBudget;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;

import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// An HTTP response that is sent in chunks ([StreamedBody]). It may last for days, so the timeout
/// applies only to a client that makes no progress at all.
@SuppressWarnings("FutureReturnValueIgnored") // as in Http11Connection
final class ChunkedResponse implements StreamedBody.Output {
    private final ChannelHandlerContext context;
    private final StreamedBody body;
    private final MemoryBudget responses;
    private final Runnable onEnd;
    private final Future<?> timer;
    private final AtomicInteger unsentParts = new AtomicInteger();
    private volatile boolean isDone;

    // Used by the event loop only.
    private long sentParts;
    private long sentBefore;
    private boolean waitedBefore;

    /// @param responseTimeoutNanos a client that reads nothing is disconnected after one to two
    ///   times this duration
    /// @param onEnd runs on the event loop when the body is complete
    ChunkedResponse(
            ChannelHandlerContext context,
            StreamedBody body,
            MemoryBudget responses,
            long responseTimeoutNanos,
            Runnable onEnd) {
        this.context = context;
        this.body = body;
        this.responses = responses;
        this.onEnd = onEnd;
        this.timer =
                context.executor()
                        .scheduleWithFixedDelay(
                                this::checkProgress,
                                responseTimeoutNanos,
                                responseTimeoutNanos,
                                NANOSECONDS);
    }

    void begin() {
        body.begin(this);
    }

    void onWritabilityChanged() {
        if (isWritable()) {
            body.onWritable();
        }
    }

    /// Called when the connection has closed or the body has ended.
    void stop() {
        isDone = true;
        timer.cancel(false);
    }

    @Override
    public boolean isWritable() {
        return context.channel().isWritable();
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
        context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(part)))
                .addListener(_ -> {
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
            context.executor().execute(onEnd);
        }
    }

    @Override
    public void abort() {
        if (!isDone) {
            stop();
            context.close();
        }
    }

    private void checkProgress() {
        var waits = unsentParts.get() > 0;
        if (waits && waitedBefore && sentParts == sentBefore) {
            HttpResponses.disconnectSlowReader(context);
        }
        waitedBefore = waits;
        sentBefore = sentParts;
    }
}
