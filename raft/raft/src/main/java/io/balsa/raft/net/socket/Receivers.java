package io.balsa.raft.net.socket;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport.Receiver;
import io.balsa.raft.net.message.MessageDecoder;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The members of this process that receive messages, one for each group.
final class Receivers {
    private static final Logger log = LoggerFactory.getLogger(SocketTransport.class);

    private final Map<GroupId, Receiver> receivers = new ConcurrentHashMap<>();

    /// The senders of the open inbound streams. Used on the event loop only.
    private final Set<InboundConnection.Caller> callers = new HashSet<>();

    private volatile Set<MemberId> separated = Set.of();

    /// Drops all further messages from these members.
    void separateFrom(Set<MemberId> members) {
        separated = Set.copyOf(members);
    }

    boolean isSeparatedFrom(MemberId member) {
        return separated.contains(member);
    }

    void join(GroupId group, Receiver receiver) {
        if (receivers.putIfAbsent(group, receiver) != null) {
            throw new IllegalStateException(
                    "group %d has already joined this transport: close its link first"
                            .formatted(group.value()));
        }
    }

    void leave(GroupId group, Receiver receiver) {
        receivers.remove(group, receiver);
    }

    /// Delivers a message. If its group is not running here, the message is lost.
    void deliver(MemberId from, MessageDecoder.Incoming incoming) {
        var receiver = receivers.get(incoming.group());
        if (receiver != null && !isSeparatedFrom(from)) {
            guarded(() -> receiver.onMessage(from, incoming.message()));
        }
    }

    void notifyUnreachable(MemberId member) {
        receivers.values().forEach(receiver -> guarded(() -> receiver.onUnreachable(member)));
    }

    /// The same for one group, if it is still joined.
    void notifyUnreachable(MemberId member, GroupId group) {
        var receiver = receivers.get(group);
        if (receiver != null) {
            guarded(() -> receiver.onUnreachable(member));
        }
    }

    void onStreamOpened(InboundConnection.Caller caller) {
        callers.add(caller);
    }

    void onStreamClosed(InboundConnection.Caller caller) {
        callers.remove(caller);
    }

    /// Reports that `member` cannot be connected to, unless a stream from it is still open: then it
    /// is alive, or its last messages have not been delivered yet.
    void notifyDisconnected(MemberId member) {
        if (callers.stream().noneMatch(caller -> caller.member().equals(member))) {
            receivers.values().forEach(receiver -> guarded(() -> receiver.onDisconnected(member)));
        }
    }

    /// A failure of one receiver must not close the connections of all groups.
    @SuppressWarnings("CatchingUnchecked")
    private static void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            log.error("a message receiver failed: this is a bug in Balsa", e);
        }
    }
}
