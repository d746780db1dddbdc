package io.balsa.server.net.limit;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.codec.ByteToMessageDecoder;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// Limits the received bytes that gRPC retains for a connection. Over the limit, the connection is
/// closed.
///
/// An incomplete message, or one that its service has not requested yet, pins the whole buffer of
/// each of its frames. One byte can thus pin 64 KiB, while the request budget counts only that
/// byte. A stream also stays in memory after its call has ended, until the client closes its side.
///
/// Confined to the connection's event loop.
public final class InputMemory implements ByteToMessageDecoder.Cumulator {
    /// The approximate memory of gRPC's objects for a frame that waits.
    private static final int FRAME_BYTES = 250;

    /// The approximate memory of a stream whose call has ended.
    private static final int STREAM_BYTES = 2 << 10;

    /// Up to this many buffers are scanned after every read.
    private static final int FEW = 16;

    private static final int SCAN_SECONDS = 1;

    private final Channel channel;
    private final Supplier<MemoryBudget> owner;
    private final IntSupplier endedStreams;
    private final Runnable onFull;
    private MemoryBudget budget;
    private Reservation memory;
    private long bufferBytes;

    /// Counted only by the timer, because a well-behaved client closes such streams promptly.
    private int lingeringStreams;

    /// Buffers that gRPC still referenced at the last scan. Holding our own reference ensures that
    /// they are not recycled in the meantime.
    private final Deque<ByteBuf> kept = new ArrayDeque<>();

    /// The buffer count that triggers the next scan. It grows with the count; otherwise a client
    /// could force a scan of thousands of buffers for every byte.
    private int scanAt;

    private boolean isScanScheduled;

    /// @param owner the budget of the connection's current owner
    /// @param endedStreams the number of open streams without a call
    /// @param onFull closes the connection
    public InputMemory(
            Channel channel,
            Supplier<MemoryBudget> owner,
            IntSupplier endedStreams,
            Runnable onFull) {
        this.channel = channel;
        this.owner = owner;
        this.endedStreams = endedStreams;
        this.budget = owner.get();
        this.memory = budget.reservation();
        this.onFull = onFull;
        channel.closeFuture().addListener(_ -> end());
    }

    /// Merges new bytes with the rest of an incomplete frame, like the default cumulator.
    @Override
    @SuppressWarnings("ReferenceEquality") // Buffers are equal if their bytes are.
    public ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf rest, ByteBuf arrived) {
        var joined = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, rest, arrived);
        if (joined != kept.peekLast() && channel.isOpen()) {
            kept.add(joined.retain());
        }
        return joined;
    }

    /// Called at the end of a read.
    public void onReadComplete() {
        if (kept.size() <= FEW || kept.size() >= scanAt) {
            scan();
        }
        reserve();
    }

    private void scan() {
        var bytes = 0L;
        for (var each = kept.iterator(); each.hasNext(); ) {
            var buffer = each.next();
            var others = buffer.refCnt() - 1;
            if (others == 0) {
                each.remove();
                buffer.release();
            } else {
                bytes += buffer.capacity() + (long) others * FRAME_BYTES;
            }
        }
        scanAt = 2 * kept.size();
        bufferBytes = bytes;
    }

    @SuppressWarnings("ReferenceEquality") // A different budget object means a different owner.
    private void reserve() {
        if (!channel.isOpen()) {
            return;
        }
        if (owner.get() != budget) {
            memory.end();
            budget = owner.get();
            memory = budget.reservation();
        }
        var ended = endedStreams.getAsInt();
        lingeringStreams = Math.min(lingeringStreams, ended);
        var bytes = bufferBytes + (long) lingeringStreams * STREAM_BYTES;
        if (!memory.resize(bytes)) {
            onFull.run();
        } else if ((bytes > 0 || ended > 0) && !isScanScheduled) {
            // The service may read the rest without another read here.
            isScanScheduled = true;
            var _ = channel.eventLoop().schedule(this::rescan, SCAN_SECONDS, SECONDS);
        }
    }

    private void rescan() {
        isScanScheduled = false;
        lingeringStreams = endedStreams.getAsInt();
        scan();
        reserve();
    }

    private void end() {
        kept.forEach(ByteBuf::release);
        kept.clear();
        memory.end();
    }
}
