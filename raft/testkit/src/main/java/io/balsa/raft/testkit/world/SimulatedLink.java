package io.balsa.raft.testkit.world;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

/// The link of a member to a [SimulatedNetwork], until its process ends.
final class SimulatedLink implements PeerTransport.Link {
    private final SimulatedNetwork network;
    private final GroupId group;
    private final MemberId member;
    private final SimulatedRuntime process;
    private final PeerTransport.Receiver receiver;
    private boolean isOpen = true;

    SimulatedLink(
            SimulatedNetwork network,
            GroupId group,
            MemberId member,
            SimulatedRuntime process,
            PeerTransport.Receiver receiver) {
        this.network = network;
        this.group = group;
        this.member = member;
        this.process = process;
        this.receiver = receiver;
    }

    GroupId group() {
        return group;
    }

    MemberId member() {
        return member;
    }

    /// Whether a message can reach the receiver, now or after a pause.
    boolean isUp() {
        return isOpen && process.isAlive();
    }

    @Override
    public void send(MemberId to, PeerMessage message) {
        if (isUp()) {
            network.send(this, to, message);
        }
    }

    void receive(MemberId from, PeerMessage message) {
        reach(() -> receiver.onMessage(from, message));
    }

    void reportUnreachable(MemberId to) {
        reach(() -> receiver.onUnreachable(to));
    }

    void reportDisconnected(MemberId peer) {
        reach(() -> receiver.onDisconnected(peer));
    }

    private void reach(Runnable arrival) {
        process.reach(() -> {
            if (isOpen) {
                arrival.run();
            }
        });
    }

    @Override
    public void close() {
        isOpen = false;
        network.leave(this);
    }
}
