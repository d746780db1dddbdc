package io.balsa.server.net;

import io.grpc.Attributes;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/// Writes data frames on a connection that gRPC serves.
final class FrameWriter {
    /// Where calls find that of their connection.
    static final Attributes.Key<FrameWriter> KEY = Attributes.Key.create("balsa.frames");

    private final Channel channel;
    private final GrpcHttp2ConnectionHandler grpc;
    private final PortMemory memory;

    /// Only used on the event loop.
    private boolean isFlushDue;

    /// @param grpc gRPC's handler of the connection
    /// @param memory of the port
    FrameWriter(Channel channel, GrpcHttp2ConnectionHandler grpc, PortMemory memory) {
        this.channel = channel;
        this.grpc = grpc;
        this.memory = memory;
    }

    Channel channel() {
        return channel;
    }

    PortMemory memory() {
        return memory;
    }

    /// The stream of the call that begins now. Call it where gRPC calls the service.
    int lastStream() {
        return grpc.connection().remote().lastStreamCreated();
    }

    /// Writes data of a stream. Any thread may call it.
    ///
    /// @param onEnd is called on the event loop when the data was sent, or never will be
    void write(int stream, ByteBuf data, Runnable onEnd) {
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

    /// After the writes that wait already, so that all streams of a client share one system call.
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
