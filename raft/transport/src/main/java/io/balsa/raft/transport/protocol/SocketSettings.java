package io.balsa.raft.transport.protocol;

import io.balsa.raft.transport.TransportLimits;
import io.balsa.raft.transport.TransportTiming;

import org.jspecify.annotations.Nullable;

/// Shared by all sockets of a transport.
///
/// @param eventLoop their thread
/// @param tls null without TLS
public record SocketSettings(
        SocketEventLoop eventLoop,
        TransportLimits limits,
        TransportTiming timing,
        @Nullable PeerTls tls) {}
