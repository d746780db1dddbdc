package io.balsa.simulator.cluster;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerPort;
import io.balsa.raft.peer.TransportStatistics;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// A member's port on the simulated network. It has no sockets, frames or connections. Requests
/// between processes and partitions are simulated apart from it.
///
/// @param cluster stands for the cluster id, and keeps the members of different clusters apart
public record SimulatedPeerPort(PeerTransport transport, GroupId cluster)
        implements PeerPort, PeerTransport {
    @Override
    public Link join(GroupId group, Receiver receiver) {
        return transport.join(cluster, receiver);
    }

    @Override
    public int port() {
        return 0;
    }

    @Override
    public int commandBytesMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public TransportStatistics statistics() {
        return new TransportStatistics(
                new TransportStatistics.Sent(0, 0),
                new TransportStatistics.Received(0, 0, 0),
                new TransportStatistics.Connections(0, 0, 0),
                Collections.emptySortedMap());
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return new CompletableFuture<>();
    }

    @Override
    public Optional<PeerAddress> clientAddress(MemberId member) {
        return Optional.empty();
    }

    @Override
    public void advertise(PeerAddress address) {}

    @Override
    public void advertiseToClients(PeerAddress address) {}

    @Override
    public void serve(Handler handler) {
        throw new UnsupportedOperationException("see SimulatedServer.serve");
    }

    @Override
    public void separateFrom(Set<MemberId> members) {
        throw new UnsupportedOperationException("see SimulatedCluster.peers");
    }

    @Override
    public void close() {
        transport.close();
    }
}
