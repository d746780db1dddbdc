package io.balsa.raft.net.socket;

import io.netty.channel.Channel;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lets members with and without TLS reach each other, as while a cluster moves to TLS.
///
/// A listener with TLS admits plaintext only while this member is itself connected to another
/// without TLS. Anyone can impersonate a leader to that other member, so nothing more is exposed.
/// Runs on the event loop only.
final class PlaintextPeers {
    private final Set<TrafficSender> outbound = new HashSet<>();
    private final Set<Channel> inbound = new HashSet<>();

    void onConnected(TrafficSender sender) {
        outbound.add(sender);
    }

    void onDisconnected(TrafficSender sender) {
        if (outbound.remove(sender) && outbound.isEmpty()) {
            for (var connection : List.copyOf(inbound)) {
                var unused = connection.close();
            }
        }
    }

    boolean exist() {
        return !outbound.isEmpty();
    }

    /// Keeps an accepted connection for as long as such members [#exist].
    void admit(Channel connection) {
        inbound.add(connection);
        connection.closeFuture().addListener(closed -> inbound.remove(connection));
    }
}
