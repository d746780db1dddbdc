package io.balsa.raft.transport;

import io.balsa.raft.node.metrics.Histogram;

/// A transport's counters since it was opened.
///
/// @param roundTrips the round-trip times of pings
public record TransportStatistics(
        Sent sent, Received received, Connections connections, Histogram roundTrips) {
    /// Sent data.
    ///
    /// @param bytes the size of these frames
    /// @param messagesDropped messages dropped because there was no connection or the queue was
    ///   full
    public record Sent(long frames, long messages, long bytes, long messagesDropped) {}

    /// Received data.
    ///
    /// @param bytes the bytes of these frames
    /// @param framesRejected malformed frames, of which nothing was delivered
    public record Received(long frames, long messages, long bytes, long framesRejected) {}

    /// Lost and rejected connections.
    ///
    /// @param lost connections to other members that failed or timed out
    /// @param handshakesRejected handshakes that this member rejected, in either direction
    /// @param connectionsRejected inbound connections closed before the handshake: wrong protocol,
    ///   TLS failure, timeout or connection limit
    public record Connections(long lost, long handshakesRejected, long connectionsRejected) {}
}
