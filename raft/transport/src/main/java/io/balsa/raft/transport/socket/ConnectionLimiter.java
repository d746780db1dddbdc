package io.balsa.raft.transport.socket;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/// Limits the connections from other processes, and chooses which one to close when there are too
/// many.
///
/// It closes connections that have not identified themselves first, then those of unknown members,
/// and of these the oldest. Connections of known members stay. So nobody can block the port for
/// members. Runs on the event loop only.
final class ConnectionLimiter {
    /// What is known about a connection, from the first to be closed to those that stay.
    private enum Caller {
        SILENT,
        UNKNOWN_MEMBER,
        KNOWN_MEMBER
    }

    private static final class Connection {
        final Channel channel;
        Caller caller = Caller.SILENT;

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

    /// Removes the connection to close; null if all belong to known members.
    @Nullable Channel takeWeakest() {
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
        channel.closeFuture().addListener(_ -> connections.remove(address, connection));
    }

    /// The caller from `address` has identified itself, with all required proofs.
    void onGreeted(Object address, boolean isKnown) {
        var connection = connections.get(address);
        if (connection != null) {
            connection.caller = isKnown ? Caller.KNOWN_MEMBER : Caller.UNKNOWN_MEMBER;
        }
    }
}
