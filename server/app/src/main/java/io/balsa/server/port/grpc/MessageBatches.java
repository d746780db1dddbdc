package io.balsa.server.port.grpc;

import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.large.GrpcEncoding;
import io.netty.buffer.ByteBufAllocator;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends the responses of one stream in batches.
///
/// For short messages, a buffer and a frame each would cost more than creating them. HTTP/2 frames
/// need not align with messages, so this class packs many into one. Use it for all messages of a
/// call or for none.
///
/// Any thread may use it, but only one at a time may send.
public final class MessageBatches {
    /// A batch is sent when it reaches this size.
    private static final int BATCH_BYTES = 64 << 10;

    /// The unsent bytes at which a client counts as slow, and below which it has caught up.
    private static final long SLOW_BYTES = 1 << 20;

    private static final long CAUGHT_UP_BYTES = SLOW_BYTES / 4;

    private final GrpcCall<?, ?> call;
    private final Runnable onSent;
    private final Reservation memory;
    private final AtomicLong unsent = new AtomicLong();

    /// The next batch. Only the sending thread uses it.
    private final List<List<byte[]>> batch = new ArrayList<>();

    private int batchBytes;

    /// No batch may follow one that was dropped, or the client would miss its messages.
    private boolean isRejected;

    private MessageBatches(GrpcCall<?, ?> call, Runnable onSent) {
        this.call = call;
        this.onSent = onSent;
        this.memory = call.responseMemory();
    }

    /// Creates the batcher for a new call.
    ///
    /// @param memory the call's [GrpcCalls#MEMORY]
    /// @param onSent runs on an event loop whenever a batch has been sent
    /// @return null for an in-process call, whose messages must be sent individually
    public static @Nullable MessageBatches of(RequestMemory memory, Runnable onSent) {
        return memory instanceof GrpcCall<?, ?> call ? new MessageBatches(call, onSent) : null;
    }

    /// Whether the backlog is so large that the sender should pause.
    public boolean isSlow() {
        return unsent.get() >= SLOW_BYTES;
    }

    /// Whether a slow client has read most of its backlog.
    public boolean hasCaughtUp() {
        return unsent.get() < CAUGHT_UP_BYTES;
    }

    /// Adds a message, given as immutable parts, to the next batch.
    ///
    /// @return whether it is the first of the batch, in which case [#send] must follow soon
    public boolean add(List<byte[]> message) {
        var isFirst = batch.isEmpty();
        batch.add(message);
        batchBytes = Math.addExact(batchBytes, GrpcEncoding.PREFIX_BYTES + size(message));
        if (batchBytes >= BATCH_BYTES) {
            send();
        }
        return isFirst;
    }

    private static int size(List<byte[]> message) {
        var size = 0;
        for (var part : message) {
            size = Math.addExact(size, part.length);
        }
        return size;
    }

    /// Sends the batch. If its owner has exhausted its share of response memory, fails the call
    /// instead.
    public void send() {
        if (batch.isEmpty()) {
            return;
        }
        var bytes = batchBytes;
        if (isRejected || !memory.add(bytes)) {
            reject();
            return;
        }
        var messages = ByteBufAllocator.DEFAULT.directBuffer(bytes, bytes);
        for (var message : batch) {
            messages.writeByte(0).writeInt(size(message));
            for (var part : message) {
                messages.writeBytes(part);
            }
        }
        var count = batch.size();
        batch.clear();
        batchBytes = 0;
        unsent.addAndGet(bytes);
        call.write(
                messages,
                count,
                () -> {
                    memory.shrink(bytes);
                    unsent.addAndGet(-bytes);
                    onSent.run();
                });
    }

    /// Whether the call has failed for lack of memory, so that nothing more may be sent.
    public boolean isRejected() {
        return isRejected;
    }

    private void reject() {
        if (!isRejected) {
            isRejected = true;
            call.fail(call.responsesFull(batchBytes));
        }
        batch.clear();
        batchBytes = 0;
    }
}
