package io.balsa.server.net;

import io.balsa.server.net.limit.Reservation;
import io.balsa.server.service.request.RequestMemory;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends the responses of one stream, many with one write.
///
/// gRPC gives each message a buffer, a frame and a flush of its own. For short ones that costs much
/// more than to create them. HTTP/2 does not care where messages begin, so this writes frames with
/// many. Use it for all messages of a call, and nothing else; gRPC still sends headers and
/// trailers.
///
/// Any thread may use it, but only one at a time may send.
public final class MessageBatches {
    /// The bytes before each message: not compressed, and its length (gRPC over HTTP/2,
    /// Length-Prefixed-Message).
    private static final int PREFIX_BYTES = 5;

    /// A batch is sent when it has so many bytes.
    private static final int BATCH_BYTES = 64 << 10;

    /// A client is slow when so many bytes wait for it, and has caught up when only so many do.
    private static final long SLOW_BYTES = 1 << 20;

    private static final long CAUGHT_UP_BYTES = SLOW_BYTES / 4;

    private final ServerCall<?, ?> call;
    private final FrameWriter frames;
    private final int stream;
    private final Runnable onSent;
    private final Reservation memory;
    private final AtomicLong unsent = new AtomicLong();

    /// The next batch. Only the sending thread uses it.
    private final List<List<byte[]>> batch = new ArrayList<>();

    private int batchBytes;

    /// No batch may follow one that was dropped, or the client would miss its messages.
    private boolean isRefused;

    private MessageBatches(ServerCall<?, ?> call, FrameWriter frames, Runnable onSent) {
        this.call = call;
        this.frames = frames;
        this.stream = frames.lastStream();
        this.onSent = onSent;
        this.memory = ((CallMemory) RequestMemory.KEY.get()).responses().reservation();
    }

    /// For a call that begins. Call it where gRPC calls the service.
    ///
    /// @param onSent is called on an event loop when some of the batches were sent
    /// @return null if the client is in this process: then send each message by itself
    public static @Nullable MessageBatches of(ServerCall<?, ?> call, Runnable onSent) {
        var frames = call.getAttributes().get(FrameWriter.KEY);
        return frames == null ? null : new MessageBatches(call, frames, onSent);
    }

    /// Does so much wait for the client that it should get no more at the moment?
    public boolean isSlow() {
        return unsent.get() >= SLOW_BYTES;
    }

    /// Has a client that was slow read most of what waited for it?
    public boolean hasCaughtUp() {
        return unsent.get() < CAUGHT_UP_BYTES;
    }

    /// Adds a message, in parts that do not change any more, to the next batch.
    ///
    /// @return is it the first one? Then call [#send] soon
    public boolean add(List<byte[]> message) {
        var isFirst = batch.isEmpty();
        batch.add(message);
        batchBytes = Math.addExact(batchBytes, PREFIX_BYTES + size(message));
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

    /// Sends the messages of the batch. If its owner has used up its share of the memory for
    /// responses, the call ends instead.
    public void send() {
        if (batch.isEmpty()) {
            return;
        }
        var bytes = batchBytes;
        if (isRefused || !memory.add(bytes)) {
            refuse();
            return;
        }
        var messages = frames.channel().alloc().directBuffer(bytes, bytes);
        for (var message : batch) {
            messages.writeByte(0).writeInt(size(message));
            for (var part : message) {
                messages.writeBytes(part);
            }
        }
        batch.clear();
        batchBytes = 0;
        unsent.addAndGet(bytes);
        frames.write(
                stream,
                messages,
                () -> {
                    memory.give(bytes);
                    unsent.addAndGet(-bytes);
                    onSent.run();
                });
    }

    private void refuse() {
        if (!isRefused) {
            isRefused = true;
            // A client repeats a stream when the member is unavailable.
            close(Status.UNAVAILABLE.withDescription(frames.memory().answersFull(batchBytes)));
        }
        batch.clear();
        batchBytes = 0;
    }

    /// Ends the call, after everything was sent.
    public void close(Status status) {
        frames.channel().eventLoop().execute(() -> call.close(status, new Metadata()));
    }
}
