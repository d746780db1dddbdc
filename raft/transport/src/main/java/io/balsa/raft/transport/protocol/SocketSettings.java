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
        @Nullable PeerTls tls) {}
