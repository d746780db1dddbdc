package io.balsa.server.kernel.request.admission;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;

/// Identifies the sender of a request to a [FairQueue].
///
/// @param owner whose budget is charged; equal objects are the same principal
/// @param connection an owner's connections are also served round-robin
public record Requester(Object owner, Object connection, Cancellation cancellation) {
    /// A client with one IPv6 address usually controls the whole /64.
    private static final int NETWORK_BYTES = 8;

    /// The client's network, as an owner.
    public static Object network(@Nullable SocketAddress client) {
        if (client instanceof InetSocketAddress internet && !internet.isUnresolved()) {
            var address = internet.getAddress().getAddress();
            return ByteBuffer.wrap(address, 0, Math.min(address.length, NETWORK_BYTES));
        }
        return ByteBuffer.allocate(0);
    }
}
