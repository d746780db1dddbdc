package io.balsa.raft.net.socket;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/// Limits inbound connections, and chooses which one to evict when there are too many.
///
/// It evicts connections that have not completed the handshake first, then those of unknown
/// members, oldest first. Connections of known members are never evicted, so an attacker cannot
/// lock members out. Connections to Unix sockets have no addresses of their own, and count as one:
/// file permissions protect them. Runs on the event loop only.
final class ConnectionLimiter {
    /// What is known about a connection, in eviction order.
    private enum Caller {
        UNIDENTIFIED,
        UNKNOWN_MEMBER,
        KNOWN_MEMBER
    }

    private static final class Connection {
        final Channel channel;
        Caller caller = Caller.UNIDENTIFIED;
        long pendingBytes;

        Connection(Channel channel) {
            this.channel = channel;
        }
    }

    private final int max;
    private final Map<SocketAddress, Connection> connections = new LinkedHashMap<>();

    ConnectionLimiter(int max) {
        this.max = max;
    }

    int max() {
        return max;
    }

    boolean isFull() {
        return connections.size() >= max;
    }

    /// Removes the connection to evict; null if all belong to known members.
    @Nullable Channel takeVictim() {
        Map.Entry<SocketAddress, Connection> first = null;
        for (var entry : connections.entrySet()) {
            if (first == null || entry.getValue().caller.compareTo(first.getValue().caller) < 0) {
                first = entry;
            }
        }
        if (first == null || first.getValue().caller == Caller.KNOWN_MEMBER) {
            return null;
        }
        connections.remove(first.getKey());
        return first.getValue().channel;
    }

    void add(Channel channel) {
        var connection = new Connection(channel);
        var address = channel.remoteAddress();
        connections.put(address, connection);
        channel.closeFuture().addListener(unused -> connections.remove(address, connection));
    }

    /// Null if the connection from `address` is closed.
    @Nullable Channel channelOf(Object address) {
        var connection = connections.get(address);
        return connection == null ? null : connection.channel;
    }

    /// Counts bytes that have arrived from `address` but are no complete frame yet. Returns their
    /// sum, or 0 once the caller has completed the handshake.
    long addPending(Object address, int bytes) {
        var connection = address instanceof InetSocketAddress ? connections.get(address) : null;
        if (connection == null || connection.caller != Caller.UNIDENTIFIED) {
            return 0;
        }
        connection.pendingBytes += bytes;
        return connection.pendingBytes;
    }

    /// The caller from `address` has completed the handshake, with all required proofs.
    void onIdentified(Object address, boolean isKnown) {
        var connection = connections.get(address);
        if (connection != null) {
            connection.caller = isKnown ? Caller.KNOWN_MEMBER : Caller.UNKNOWN_MEMBER;
        }
    }
}
