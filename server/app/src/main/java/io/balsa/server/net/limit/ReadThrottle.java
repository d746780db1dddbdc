package io.balsa.server.net.limit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// Slows down a connection that wastes the time of its event loop, which it shares with others.
///
/// The port reports a *penalty* for each unit of work that is cheap for the client and not limited
/// by a memory budget, such as a call that is rejected immediately. A few penalties are free. Each
/// further one pauses reading briefly. The pause is multiplied by the number of the owner's paused
/// connections, so opening more connections gains nothing.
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

    private static final long PAUSE_NANOS_MAX = SECONDS.toNanos(10);

    /// How long reads stay small after a pause.
    private static final long PROBATION_NANOS = SECONDS.toNanos(1);

    /// Netty reads everything that a client sent before it closed the connection, even during a
    /// pause.
    private static final int READS_WHILE_PAUSED_MAX = 4;

    /// The number of paused connections of each owner of a port. Thread-safe.
    public static final class Pauses {
        private final ConcurrentMap<Object, Integer> byOwner = new ConcurrentHashMap<>();
    }

    private final ConcurrentMap<Object, Integer> pauses;
    private @Nullable ChannelHandlerContext context;
    private Object owner;
    private boolean isTrusted;

    private long freePenalties = FREE_PENALTIES_MAX;
    private long refilledAtNanos;
    private long unpaidPenalties;
    private long probationEndNanos;
    private boolean isPaused;
    private boolean wantsToRead = true;
    private int readBytesMax = SMALL_READ_BYTES;
    private int readsWhilePaused;
    private int requestsSinceRead;
    private List<Runnable> onResume = new ArrayList<>();

    /// @param owner the owner until the first request is classified
    public ReadThrottle(Pauses pauses, Object owner) {
        this.pauses = pauses.byOwner;
        this.owner = owner;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        refilledAtNanos = now();
        probationEndNanos = refilledAtNanos;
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
        if (penalties <= 0) {
            return;
        }
        var refill = (now() - refilledAtNanos) / FREE_PENALTY_INTERVAL_NANOS;
        refilledAtNanos += refill * FREE_PENALTY_INTERVAL_NANOS;
        freePenalties = Math.min(FREE_PENALTIES_MAX, freePenalties + refill);
        var free = Math.min(penalties, freePenalties);
        freePenalties -= free;
        unpaidPenalties += penalties - free;
        if (unpaidPenalties > 0 && !isPaused) {
            pause();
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

    /// A pause counts for its owner to the end, even if the client disconnects to escape it.
    private void pause() {
        var payer = owner;
        var connections = pauses.merge(payer, 1, Integer::sum);
        var nanos = Math.min(PAUSE_NANOS_MAX, unpaidPenalties * PENALTY_NANOS * connections);
        unpaidPenalties = 0;
        isPaused = true;
        setReading(wantsToRead);
        var _ = context().executor().schedule(() -> resume(payer), nanos, NANOSECONDS);
    }

    private void resume(Object payer) {
        pauses.computeIfPresent(payer, (_, count) -> count == 1 ? null : count - 1);
        if (unpaidPenalties > 0) {
            pause();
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
        return !isTrusted || now() - probationEndNanos < 0 || pauses.containsKey(owner);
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
