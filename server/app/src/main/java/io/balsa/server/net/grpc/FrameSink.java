package io.balsa.server.net.grpc;

import io.balsa.server.net.large.GrpcEncoding;
import io.balsa.server.net.large.MessageEncoding;
import io.balsa.server.net.large.MessagePieces;
import io.balsa.server.net.large.MessagePieces.Piece;
import io.balsa.server.net.large.MessageSink;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

import java.util.concurrent.CompletableFuture;

/// Sends large messages as HTTP/2 frames, under the flow control of their stream.
final class FrameSink implements MessageSink {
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

    /// The next piece is encoded while this one is being sent, so two are in memory at most, or one
    /// that is larger than usual.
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
