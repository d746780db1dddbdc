package io.balsa.server.net;

import io.balsa.server.net.large.GrpcEncoding;
import io.balsa.server.net.limit.Reservation;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends the responses of one stream in batches.
///
/// gRPC gives each message its own buffer, frame and flush, which for short messages costs much
/// more than creating them. HTTP/2 frames need not align with messages, so this class packs many
/// into one frame. Use it for all messages of a call or for none; gRPC still sends the headers and
/// trailers.
///
/// Any thread may use it, but only one at a time may send.
public final class MessageBatches {
    /// A batch is sent when it reaches this size.
    private static final int BATCH_BYTES = 64 << 10;

    /// The unsent bytes at which a client counts as slow, and below which it has caught up.
    private static final long SLOW_BYTES = 1 << 20;

    private static final long CAUGHT_UP_BYTES = SLOW_BYTES / 4;

    private final ServerCall<?, ?> call;
    private final FrameWriter frames;
    private final CallCounts.Method counts;
    private final int stream;
    private final Runnable onSent;
    private final Reservation memory;
    private final AtomicLong unsent = new AtomicLong();

    /// The next batch. Only the sending thread uses it.
    private final List<List<byte[]>> batch = new ArrayList<>();

    private int batchBytes;

    /// No batch may follow one that was dropped, or the client would miss its messages.
    private boolean isRejected;

    private MessageBatches(ServerCall<?, ?> call, FrameWriter frames, Runnable onSent) {
        this.call = call;
        this.frames = frames;
        this.counts = frames.counts(call);
        this.stream = frames.lastStream();
        this.onSent = onSent;
        this.memory = ((CallMemory) GrpcCalls.MEMORY.get()).responses().reservation();
    }

    /// Creates the batcher for a new call. Must be called from gRPC's `startCall`.
    ///
    /// @param onSent runs on an event loop whenever a batch has been sent
    /// @return null for an in-process call, whose messages must be sent individually
    public static @Nullable MessageBatches of(ServerCall<?, ?> call, Runnable onSent) {
        var frames = call.getAttributes().get(FrameWriter.KEY);
        return frames == null ? null : new MessageBatches(call, frames, onSent);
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
        var messages = frames.channel().alloc().directBuffer(bytes, bytes);
        for (var message : batch) {
            messages.writeByte(0).writeInt(size(message));
            for (var part : message) {
                messages.writeBytes(part);
            }
        }
        counts.onResponses(batch.size());
        batch.clear();
        batchBytes = 0;
        unsent.addAndGet(bytes);
        frames.write(
                stream,
                messages,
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
            // Clients retry a stream after UNAVAILABLE.
            close(Status.UNAVAILABLE.withDescription(frames.memory().responsesFull(batchBytes)));
        }
        batch.clear();
        batchBytes = 0;
    }

    /// Ends the call, after everything was sent.
    public void close(Status status) {
        frames.channel().eventLoop().execute(() -> call.close(status, new Metadata()));
    }
}
