package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.server.net.http.HttpResponse.StreamedBody;
import io.balsa.server.service.memory.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// An HTTP response that is sent in chunks ([StreamedBody]). It may last for days, so the timeout
/// applies only to a client that makes no progress at all.

final class ChunkedResponse implements StreamedBody.Output {
    /// Sends the chunks, in one version of HTTP.
    interface Transport {
        ChannelHandlerContext context();

        boolean isWritable();

        /// Sends a chunk. `onWritten` runs on the event loop.
        void write(ByteBuf chunk, Runnable onWritten);

        /// Runs on the event loop when the body is complete.
        void end();

        void abort();
    }

    private final Transport transport;
    private final StreamedBody body;
    private final MemoryBudget responses;

    private final Future<?> timer;
    private final AtomicInteger unsentParts = new AtomicInteger();
    private volatile boolean isDone;

    // Used by the event loop only.
    private long sentParts;
    private long sentBefore;
    private boolean waitedBefore;

    /// @param responseTimeoutNanos a client that reads nothing is disconnected after one to two
    ///   times this duration
    ChunkedResponse(
            Transport transport,
            StreamedBody body,
            MemoryBudget responses,
            long responseTimeoutNanos) {
        this.transport = transport;
        this.body = body;
        this.responses = responses;

        this.timer =
                transport
                        .context()
                        .executor()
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
        return transport.isWritable();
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
        transport.write(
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
            transport.context().executor().execute(transport::end);
        }
    }

    @Override
    public void abort() {
        if (!isDone) {
            stop();
            transport.abort();
        }
    }

    private void checkProgress() {
        var waits = unsentParts.get() > 0;
        if (waits && waitedBefore && sentParts == sentBefore) {
            HttpResponses.logSlowReader(transport.context().channel().remoteAddress());
            abort();
        }
        waitedBefore = waits;
        sentBefore = sentParts;
    }
}
