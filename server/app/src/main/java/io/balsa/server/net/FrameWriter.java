package io.balsa.server.net;

import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/// Writes data frames on a connection that gRPC serves.
final class FrameWriter {
    /// The call attribute that holds the connection's writer.
    static final Attributes.Key<FrameWriter> KEY = Attributes.Key.create("balsa.frames");

    private final Channel channel;
    private final GrpcHttp2ConnectionHandler grpc;
    private final PortMemory memory;
    private final CallCounts calls;

    /// Only used on the event loop.
    private boolean isFlushDue;

    /// @param grpc gRPC's handler for the connection
    /// @param memory the port's memory budgets
    FrameWriter(
            Channel channel, GrpcHttp2ConnectionHandler grpc, PortMemory memory, CallCounts calls) {
        this.channel = channel;
        this.grpc = grpc;
        this.memory = memory;
        this.calls = calls;
    }

    Channel channel() {
        return channel;
    }

    PortMemory memory() {
        return memory;
    }

    /// The stream id of the call that is starting. Must be called from gRPC's `startCall`.
    int lastStream() {
        return grpc.connection().remote().lastStreamCreated();
    }

    /// Where to count the messages of `call` that are written here, which gRPC does not see.
    CallCounts.Method counts(ServerCall<?, ?> call) {
        return calls.of(call.getMethodDescriptor());
    }

    /// Writes data on a stream. Thread-safe.
    ///
    /// @param onEnd runs on the event loop once the write has succeeded or failed
    void write(int stream, ByteBuf data, Runnable onEnd) {
        calls.countSent(data.readableBytes());
        channel.eventLoop()
                .execute(() -> {
                    var context = channel.pipeline().context(grpc);
                    if (context == null) { // The connection has ended.
                        data.release();
                        onEnd.run();
                        return;
                    }
                    var sent =
                            grpc.encoder()
                                    .writeData(
                                            context, stream, data, 0, false, context.newPromise());
                    sent.addListener(_ -> onEnd.run());
                    flushSoon();
                });
    }

    /// Flushes after the writes already queued, so that all streams of a client share one system
    /// call.
    private void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            channel.eventLoop()
                    .execute(() -> {
                        isFlushDue = false;
                        channel.flush();
                    });
        }
    }
}
