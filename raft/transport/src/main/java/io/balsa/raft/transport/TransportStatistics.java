package io.balsa.raft.transport;

import io.balsa.raft.node.metrics.Histogram;

/// What a transport has done since it was opened.
///
/// @param roundTrips until other members answered pings
public record TransportStatistics(
        Sent sent, Received received, Connections connections, Histogram roundTrips) {
    /// Sent data.
    ///
    /// @param bytes the bytes of these frames
    /// @param messagesDropped messages dropped because there was no connection or no room
    public record Sent(long frames, long messages, long bytes, long messagesDropped) {}

    /// Received data.
    ///
    /// @param bytes the bytes of these frames
    /// @param framesRejected malformed frames, of which nothing was delivered
    public record Received(long frames, long messages, long bytes, long framesRejected) {}

    /// Closed and refused connections.
    ///
    /// @param lost connections to other members that failed or were given up
    /// @param handshakesRejected refused by this member, in either direction
    /// @param connectionsRejected connections that did not use this protocol
    public record Connections(long lost, long handshakesRejected, long connectionsRejected) {}
}
