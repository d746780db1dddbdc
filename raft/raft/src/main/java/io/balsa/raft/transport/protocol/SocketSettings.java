package io.balsa.raft.transport.protocol;

import io.balsa.raft.transport.TransportLimits;
import io.balsa.raft.transport.TransportTiming;

import org.jspecify.annotations.Nullable;

/// The settings of a listening socket, or of all outbound connections of a transport.
///
/// @param eventLoop their thread
/// @param tls null without TLS
public record SocketSettings(
        SocketEventLoop eventLoop,
        SocketFamily family,
        TransportLimits limits,
        TransportTiming timing,
        @Nullable PeerTls tls) {
    /// One thread runs the handshakes of all connections at once, in a JVM that may have just
    /// started. If that takes longer than the timeout, every attempt fails, and so does every
    /// retry.
    private static final int TLS_TIMEOUT_FACTOR = 4;

    /// The timeout for connecting and the handshakes together.
    public long handshakeNanos() {
        return timing.connectNanos() * (tls == null ? 1 : TLS_TIMEOUT_FACTOR);
    }
}
