package io.balsa.server.telemetry.metrics.etcd;

import static io.balsa.server.telemetry.metrics.etcd.Distribution.seconds;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.transport.TransportStatistics;
import io.balsa.raft.transport.TransportStatistics.Peer;
import io.balsa.server.telemetry.metrics.etcd.Exposition.Labels;

import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The traffic with each peer.
record PeerMetrics(RaftState state, TransportStatistics traffic) {
    /// A member's id as etcd shows it.
    static String hex(MemberId member) {
        return Long.toHexString(member.value());
    }

    void write(Exposition out) {
        writeConnections(out);
        perPeer(
                out.counter("etcd_network_peer_sent_bytes_total", "Bytes sent to a peer."),
                PeerMetrics::to,
                Peer::bytesSent);
        perPeer(
                out.counter("etcd_network_peer_received_bytes_total", "Bytes from a peer."),
                PeerMetrics::from,
                Peer::bytesReceived);
        perPeer(
                out.counter("etcd_network_peer_sent_failures_total", "Messages dropped."),
                PeerMetrics::to,
                Peer::messagesDropped);
        perPeer(
                out.counter("etcd_network_peer_received_failures_total", "Malformed frames."),
                PeerMetrics::from,
                Peer::framesRejected);
        var roundTrips =
                out.histogram(
                        "etcd_network_peer_round_trip_time_seconds",
                        Buckets.doubling("0.0001", 16),
                        "Round-trip time of pings.");
        traffic.peers().forEach((id, peer) -> roundTrips.set(to(id), seconds(peer.roundTrips())));
    }

    private void writeConnections(Exposition out) {
        var known = out.gauge("etcd_network_known_peers", "1 for each member of the cluster.");
        state.membership().members().forEach(member -> known.set(link(member), 1));
        perPeer(
                out.gauge("etcd_network_active_peers", "1 while a peer is connected."),
                this::link,
                peer -> peer.isConnected() ? 1 : 0);
        perPeer(
                out.counter("etcd_network_disconnected_peers_total", "Times that a peer was lost."),
                this::link,
                Peer::disconnections);
    }

    private void perPeer(
            Exposition.Family family,
            Function<MemberId, Labels> labels,
            ToLongFunction<Peer> value) {
        traffic.peers()
                .forEach((id, peer) -> family.set(labels.apply(id), value.applyAsLong(peer)));
    }

    static Labels to(MemberId peer) {
        return Labels.of("To", hex(peer));
    }

    static Labels from(MemberId peer) {
        return Labels.of("From", hex(peer));
    }

    private Labels link(MemberId peer) {
        return Labels.of("Local", hex(state.member())).and("Remote", hex(peer));
    }
}
