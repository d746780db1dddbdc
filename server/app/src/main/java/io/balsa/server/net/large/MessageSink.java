package io.balsa.server.net.large;

import io.balsa.server.net.large.MessagePieces.Piece;
import io.grpc.Attributes;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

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
}
