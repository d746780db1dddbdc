package io.balsa.raft.peer;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;

import java.util.SortedMap;

/// A transport's counters since it was opened.
///
/// @param peers the share of each member whose address is known
public record TransportStatistics(
        Sent sent, Received received, Connections connections, SortedMap<MemberId, Peer> peers) {
    public TransportStatistics {
        peers = unmodifiableSortedMap(peers);
    }

    /// Sent data.
    ///
    /// @param messagesDropped messages dropped because there was no connection or the queue was
    ///   full
    public record Sent(long frames, long messagesDropped) {}

    /// Received data.
    ///
    /// @param bytes the size of all frames
    /// @param framesRejected malformed frames, of which nothing was delivered
    public record Received(long messages, long bytes, long framesRejected) {}

    /// Lost and rejected connections.
    ///
    /// @param lost connections to other members that failed or timed out
    /// @param handshakesRejected handshakes that this member rejected, in either direction
    /// @param connectionsRejected inbound connections closed before the handshake: wrong protocol,
    ///   TLS failure, timeout or connection limit
    public record Connections(long lost, long handshakesRejected, long connectionsRejected) {}

    /// The traffic with one member.
    ///
    /// @param isConnected whether a connection to it is open
    /// @param disconnections how often its last connection was lost
    /// @param roundTrips the round-trip times of pings
    public record Peer(
            long bytesSent,
            long messagesDropped,
            long bytesReceived,
            long framesRejected,
            boolean isConnected,
            long disconnections,
            Histogram roundTrips) {}
}
