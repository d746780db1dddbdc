package io.balsa.server.net.large;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.net.large.MessagePieces.Piece;
import io.grpc.ServerCall;
import io.netty.buffer.ByteBufInputStream;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The sink for a client in the same process, which needs the whole message on this heap anyway.
///
/// @param <A> the response type
public final class AssemblingSink<A> implements MessageSink {
    private final ServerCall<?, A> call;
    private final List<InputStream> parts = new ArrayList<>();

    public AssemblingSink(ServerCall<?, A> call) {
        this.call = call;
    }

    @Override
    public MessageEncoding encoding() {
        return new GrpcEncoding();
    }

    @Override
    public Runnable reserve(long bytes) {
        return () -> {};
    }

    @Override
    public CompletableFuture<?> write(Piece piece) {
        parts.add(new ByteBufInputStream(piece.bytes(), true));
        if (piece.isLast()) {
            try (var message = new SequenceInputStream(Collections.enumeration(parts))) {
                message.skipNBytes(GrpcEncoding.PREFIX_BYTES);
                call.sendMessage(call.getMethodDescriptor().parseResponse(message));
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            parts.clear();
        }
        return completedFuture(true);
    }
}
