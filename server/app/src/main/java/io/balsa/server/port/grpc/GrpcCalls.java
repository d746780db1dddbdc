package io.balsa.server.port.grpc;

import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.port.large.GrpcEncoding;
import io.balsa.server.port.large.MessagePieces;
import io.balsa.server.port.large.MessagePieces.Piece;
import io.balsa.server.port.large.MessageSink;
import io.balsa.server.port.large.MessageSink.AssemblingSink;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// What a gRPC call says about its client and its connection.
public final class GrpcCalls {
    /// The memory of the current call.
    public static final Context.Key<RequestMemory> MEMORY =
            Context.keyWithDefault("balsa.request-memory", _ -> true);

    /// The event loop that is serving a call. An in-process client has none.
    public static final Attributes.Key<Executor> EVENT_LOOP =
            Attributes.Key.create("balsa.event-loop");

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private GrpcCalls() {}

    /// The credentials of a call. The token is in the header `token`, else `authorization`.
    public static CallerCredentials credentials(Metadata headers, Attributes attributes) {
        var token = headers.get(TOKEN);
        return CallerCredentials.ofHeader(
                token == null ? headers.get(AUTHORIZATION) : token,
                attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION),
                attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    /// Where the large messages of a call go.
    ///
    /// @param memory the call's [#MEMORY]
    public static MessageSink sink(ServerCall<?, ?> call, RequestMemory memory) {
        if (memory instanceof GrpcCall<?, ?> onPort) {
            return new FrameSink(onPort);
        }
        var own = call.getAttributes().get(MessageSink.KEY);
        return own != null ? own : new AssemblingSink<>(call);
    }

    /// Sends large messages as HTTP/2 frames, under the flow control of their stream.
    static final class FrameSink implements MessageSink {
        private final GrpcCall<?, ?> call;

        /// Completes when the latest piece has left.
        private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(true);

        FrameSink(GrpcCall<?, ?> call) {
            this.call = call;
        }

        @Override
        public MessageEncoding encoding() {
            return new GrpcEncoding();
        }

        @Override
        public ByteBuf allocate(int bytes) {
            return ByteBufAllocator.DEFAULT.directBuffer(bytes);
        }

        @Override
        public Runnable reserve(long bytes) throws StatusException {
            var reservation = call.responseMemory();
            if (!reservation.add(bytes)) {
                throw call.responsesFull(bytes).asException();
            }
            return reservation::release;
        }

        /// The next piece is encoded while this one is being sent, so two are in memory at most, or
        /// one that is larger than usual.
        @Override
        public CompletableFuture<?> write(Piece piece) throws StatusException {
            var data = piece.bytes();
            Runnable release;
            try {
                release = reserve(data.capacity());
            } catch (StatusException full) {
                data.release();
                throw full;
            }
            var sent = new CompletableFuture<Boolean>();
            var taken = data.capacity() > MessagePieces.PIECE_BYTES ? sent : latest;
            latest = sent;
            call.write(
                    data,
                    piece.isLast() ? 1 : 0,
                    () -> {
                        release.run();
                        sent.complete(true);
                    });
            return taken;
        }
    }
}
