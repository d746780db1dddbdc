package io.balsa.raft.testkit.network;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/// The link of a member to a [MemoryNetwork].
final class MemoryLink implements PeerTransport.Link {
    private static final Logger log = LoggerFactory.getLogger(MemoryNetwork.class);

    private final MemoryNetwork network;
    private final GroupId group;
    private final MemberId member;
    private final PeerTransport.Receiver receiver;
    private final Set<MemberId> unreachable = ConcurrentHashMap.newKeySet();
    private volatile Map<MemberId, String> addresses = Map.of();
    private volatile boolean isOpen = true;

    MemoryLink(
            MemoryNetwork network,
            GroupId group,
            MemberId member,
            PeerTransport.Receiver receiver) {
        this.network = network;
        this.group = group;
        this.member = member;
        this.receiver = receiver;
    }

    GroupId group() {
        return group;
    }

    MemberId member() {
        return member;
    }

    @Override
    public void members(SortedMap<MemberId, String> addresses) {
        this.addresses = Map.copyOf(addresses);
    }

    /// An unreachable member is reported once, until something reaches it again. Otherwise a sender
    /// that reacts to each report by sending again would never stop.
    @Override
    public void send(MemberId to, PeerMessage message) {
        check(!to.equals(member), "a member sends nothing to itself");
        if (!isOpen) {
            return;
        }
        if (network.deliver(this, to, addresses.getOrDefault(to, ""), message)) {
            unreachable.remove(to);
        } else if (unreachable.add(to)) {
            guarded(() -> receiver.onUnreachable(to));
        }
    }

    void receive(MemberId from, PeerMessage message) {
        if (isOpen) {
            guarded(() -> receiver.onMessage(from, message));
        }
    }

    /// A failure of the receiver must not affect the sender.
    @SuppressWarnings("CatchingUnchecked")
    private static void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            log.error("a message receiver failed", e);
        }
    }

    @Override
    public void close() {
        isOpen = false;
        network.leave(this);
    }
}
