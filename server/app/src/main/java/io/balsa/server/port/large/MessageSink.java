package io.balsa.server.port.large;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.port.large.LazyMessage.Leaf;
import io.balsa.server.port.large.LazyMessage.Parent;
import io.balsa.server.port.large.MessagePieces.Piece;
import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Sends the large messages of one call in pieces, which gRPC's own API cannot. The call's headers
/// must have been sent, and no other message may be sent between two pieces. One thread at a time
/// may use it.
public interface MessageSink {

    /// The sink of a call that does not arrive through gRPC on the client port.
    Attributes.Key<MessageSink> KEY = Attributes.Key.create("balsa.message-sink");

    MessageEncoding encoding();

    /// A buffer for a piece, which can grow.
    default ByteBuf allocate(int bytes) {
        return Unpooled.buffer(bytes);
    }

    /// Charges the client for memory that is held until it has read a response. Thread-safe.
    ///
    /// @return releases the memory
    /// @throws StatusException if the client has exhausted its share
    Runnable reserve(long bytes) throws StatusException;

    /// Sends a piece, and releases its buffer.
    ///
    /// @return completes when the client has taken enough for the next piece to follow
    /// @throws StatusException if the client has exhausted its share of memory
    CompletableFuture<?> write(Piece piece) throws StatusException;

    /// A wire format for a [LazyMessage]. Each method encodes one place in its tree.
    interface MessageEncoding {

        /// What precedes a whole message.
        ///
        /// @throws StatusException if the format cannot hold it
        byte[] beforeMessage(LazyMessage message) throws StatusException;

        /// What precedes a child. Before the first, that includes the parent's head.
        void beforeChild(Parent parent, boolean isFirst, LazyMessage child, ByteBuf out);

        /// May read the disk.
        void leaf(Leaf leaf, ByteBuf out);

        /// What follows the last child.
        void afterChildren(Parent parent, ByteBuf out);

        /// What follows a whole message.
        void afterMessage(ByteBuf out);
    }

    /// The sink for a client in the same process, which needs the whole message on this heap
    /// anyway.
    ///
    /// @param <A> the response type
    final class AssemblingSink<A> implements MessageSink {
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
}
