package io.balsa.server.port.limit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.request.admission.Pacer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.DelegatingHandle;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.UncheckedBooleanSupplier;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Slows down a connection that wastes the time of its event loop, which it shares with others.
///
/// The port reports a *penalty* for each unit of work that is cheap for the client and not limited
/// by a memory budget, such as a call that is rejected immediately. A few penalties are free. Each
/// further one is charged to the owner, and pauses reading until that has paid for those of all its
/// connections, so opening more of them gains nothing.
///
/// One 64 KiB read can hold thousands of calls, and all other connections wait while they are
/// processed. Reads are therefore small until the owner is trusted, and while it has paused
/// connections. Otherwise their size adapts to the processing cost of this connection's bytes, so
/// that a turn takes about a millisecond.
///
/// Must be the first handler of its pipeline. Confined to the connection's event loop.
public final class ReadThrottle extends ChannelDuplexHandler {
    private static final int READS_PER_TURN = 2;
    private static final int SMALL_READ_BYTES = 2 << 10;

    private static final int LARGE_READ_BYTES = 64 << 10;
    private static final long TURN_NANOS = MILLISECONDS.toNanos(1);

    private static final int FREE_PENALTIES_MAX = 32;
    private static final long FREE_PENALTY_INTERVAL_NANOS = MILLISECONDS.toNanos(500);

    /// About twenty times the cost of rejecting a call and sending the error.
    private static final long PENALTY_NANOS = MICROSECONDS.toNanos(1_000);

    /// How long reads stay small after a pause.
    private static final long PROBATION_NANOS = SECONDS.toNanos(1);

    /// Netty reads everything that a client sent before it closed the connection, even during a
    /// pause.
    private static final int READS_WHILE_PAUSED_MAX = 4;

    /// The penalties of a port. Thread-safe.
    public static final class Pauses {
        private final Pacer free = new Pacer(FREE_PENALTIES_MAX * FREE_PENALTY_INTERVAL_NANOS);
        private final Pacer owners = new Pacer(0);
    }

    private final Pauses pauses;

    /// Stands for this connection, without keeping it in memory.
    private final Object connection = new Object();

    private @Nullable ChannelHandlerContext context;
    private Object owner;
    private boolean isTrusted;

    private long resumeAtNanos;
    private long probationEndNanos;
    private boolean isPaused;
    private boolean wantsToRead = true;
    private int readBytesMax = SMALL_READ_BYTES;
    private int readsWhilePaused;
    private int requestsSinceRead;
    private List<Runnable> onResume = new ArrayList<>();

    /// @param owner the owner until the first request is classified
    public ReadThrottle(Pauses pauses, Object owner) {
        this.pauses = pauses;
        this.owner = owner;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        probationEndNanos = now();
        var adaptive = new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(READS_PER_TURN);
        RecvByteBufAllocator reads = () -> new Reads((ExtendedHandle) adaptive.newHandle());
        added.channel().config().setRecvByteBufAllocator(reads);
    }

    public void setOwner(Object owner, boolean isTrusted) {
        this.owner = owner;
        this.isTrusted = isTrusted;
    }

    /// Use this in place of Netty's `setAutoRead`.
    public void setReading(boolean wanted) {
        wantsToRead = wanted;
        context().channel().config().setAutoRead(wantsToRead && !isPaused);
    }

    /// Counts the start of an HTTP/1.1 request.
    ///
    /// @return whether it was pipelined, that is, read together with the previous one
    public boolean countRequest() {
        return ++requestsSinceRead > 1;
    }

    public void penalize(long penalties) {
        var unpaid = penalties;
        while (unpaid > 0
                && pauses.free.tryCharge(connection, FREE_PENALTY_INTERVAL_NANOS, now())) {
            unpaid--;
        }
        if (unpaid > 0) {
            pauseFor(pauses.owners.charge(owner, unpaid * PENALTY_NANOS, now()));
        }
    }

    void pauseFor(long nanos) {
        resumeAtNanos = now() + nanos;
        if (!isPaused) {
            isPaused = true;
            setReading(wantsToRead);
            resumeLater();
        }
    }

    public boolean isPaused() {
        return isPaused;
    }

    /// Runs `task` now, or at the end of the current pause.
    public void afterPause(Runnable task) {
        if (isPaused) {
            onResume.add(task);
        } else {
            task.run();
        }
    }

    /// Closes the connection immediately, without any protocol-level shutdown. Thread-safe.
    public void disconnect() {
        var _ = context().close();
    }

    /// Like [#disconnect], unless the returned timer is cancelled in time.
    public Future<?> disconnectAfter(long nanos) {
        Runnable task = this::disconnect;
        return context().executor().schedule(task, nanos, NANOSECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (isPaused && ++readsWhilePaused > READS_WHILE_PAUSED_MAX) {
            ReferenceCountUtil.release(bytes);
            disconnect();
            return;
        }
        requestsSinceRead = 0;
        var count = bytes instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        var start = now();
        context.fireChannelRead(bytes);
        if (count >= readBytesMax / 2) {
            resizeReads(now() - start);
        }
    }

    private void resizeReads(long readNanos) {
        if (readNanos > TURN_NANOS / READS_PER_TURN) {
            readBytesMax = Math.max(SMALL_READ_BYTES, readBytesMax / 2);
        } else {
            readBytesMax = Math.min(LARGE_READ_BYTES, readBytesMax * 2);
        }
    }

    /// Netty's decoders request more data whenever automatic reading is off.
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused) {
            context.read();
        }
    }

    private void resumeLater() {
        var _ = context().executor().schedule(this::resume, resumeAtNanos - now(), NANOSECONDS);
    }

    private void resume() {
        if (resumeAtNanos - now() > 0) {
            resumeLater();
            return;
        }
        isPaused = false;
        readsWhilePaused = 0;
        probationEndNanos = now() + PROBATION_NANOS;
        setReading(wantsToRead);
        var tasks = onResume;
        onResume = new ArrayList<>();
        tasks.forEach(Runnable::run);
    }

    private boolean readsLittle() {
        return !isTrusted
                || now() - probationEndNanos < 0
                || pauses.owners.pauseNanos(owner, now()) > 0;
    }

    private long now() {
        return context().executor().ticker().nanoTime();
    }

    private ChannelHandlerContext context() {
        return requireNonNull(context, "the throttle is in a pipeline");
    }

    /// Chooses the size of each read.
    private final class Reads extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;

        Reads(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(
                    Math.min(guess(), readsLittle() ? SMALL_READ_BYTES : readBytesMax));
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
