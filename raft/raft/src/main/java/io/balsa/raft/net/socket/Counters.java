package io.balsa.raft.net.socket;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.TransportStatistics;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/// Counts what [TransportStatistics] reports.
final class Counters {
    final LongAdder framesSent = new LongAdder();
    final LongAdder messagesReceived = new LongAdder();
    final LongAdder connectionsLost = new LongAdder();
    final LongAdder handshakesRejected = new LongAdder();
    final LongAdder connectionsRejected = new LongAdder();

    /// Only members with an address, so that forged ids take no memory.
    private final Map<MemberId, Peer> peers = new ConcurrentHashMap<>();

    /// The traffic of everyone else, including former peers.
    private final Peer others = new Peer();

    /// The counters of one member.
    static final class Peer {
        final LongAdder bytesSent = new LongAdder();
        final LongAdder messagesDropped = new LongAdder();
        final LongAdder bytesReceived = new LongAdder();
        final LongAdder framesRejected = new LongAdder();
        final Histogram.Recorder roundTrips = new Histogram.Recorder();
        private final LongAdder disconnections = new LongAdder();
        private volatile boolean isConnected;

        /// Called on the event loop.
        void setConnected(boolean isConnectedNow) {
            if (isConnected && !isConnectedNow) {
                disconnections.increment();
            }
            isConnected = isConnectedNow;
        }

        private void addTraffic(Peer other) {
            messagesDropped.add(other.messagesDropped.sum());
            bytesReceived.add(other.bytesReceived.sum());
            framesRejected.add(other.framesRejected.sum());
        }

        private TransportStatistics.Peer statistics() {
            return new TransportStatistics.Peer(
                    bytesSent.sum(),
                    messagesDropped.sum(),
                    bytesReceived.sum(),
                    framesRejected.sum(),
                    isConnected,
                    disconnections.sum(),
                    roundTrips.histogram());
        }
    }

    Peer of(MemberId member) {
        return peers.getOrDefault(member, others);
    }

    /// For a connection that has not said which member it is from.
    Peer ofUnknown() {
        return others;
    }

    /// Counts separately for exactly these members from now on.
    synchronized void setPeers(Set<MemberId> members) {
        members.forEach(member -> peers.computeIfAbsent(member, unused -> new Peer()));
        peers.forEach((member, peer) -> {
            if (!members.contains(member)) {
                peers.remove(member);
                others.addTraffic(peer);
            }
        });
    }

    synchronized TransportStatistics statistics() {
        var byMember = new TreeMap<MemberId, TransportStatistics.Peer>();
        peers.forEach((member, peer) -> byMember.put(member, peer.statistics()));
        return new TransportStatistics(
                new TransportStatistics.Sent(framesSent.sum(), total(peer -> peer.messagesDropped)),
                new TransportStatistics.Received(
                        messagesReceived.sum(),
                        total(peer -> peer.bytesReceived),
                        total(peer -> peer.framesRejected)),
                new TransportStatistics.Connections(
                        connectionsLost.sum(), handshakesRejected.sum(), connectionsRejected.sum()),
                byMember);
    }

    private long total(Function<Peer, LongAdder> counter) {
        return counter.apply(others).sum()
                + peers.values().stream().map(counter).mapToLong(LongAdder::sum).sum();
    }
}
