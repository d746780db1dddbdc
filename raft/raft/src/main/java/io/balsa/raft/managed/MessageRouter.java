package io.balsa.raft.managed;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.peer.PeerMessages;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/// The transport of one member, which also carries the application's messages.
final class MessageRouter implements PeerTransport, PeerMessages {
    private static final Logger LOG = LoggerFactory.getLogger(ManagedMember.class);

    private final MemberId self;
    private final PeerTransport transport;
    private volatile @Nullable Link link;

    /// The current and former members that the transport has addresses of.
    private volatile List<MemberId> members = List.of();

    private volatile Listener listener = (from, message) -> {};

    MessageRouter(MemberId self, PeerTransport transport) {
        this.self = self;
        this.transport = transport;
    }

    @Override
    public void send(MemberId to, ByteBuffer message) {
        if (message.remaining() > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a message has at most %,d bytes, got %,d"
                            .formatted(BYTES_MAX, message.remaining()));
        } else if (to.equals(self)) {
            throw new IllegalArgumentException("a member cannot send a message to itself");
        }
        var joined = link;
        if (joined != null && members.contains(to)) {
            joined.send(to, new PeerMessage.Application(message.asReadOnlyBuffer()));
        }
    }

    @Override
    public void listen(Listener listener) {
        this.listener = listener;
    }

    @Override
    public String failure(MemberId member) {
        var joined = link;
        return joined == null ? "" : joined.failure(member);
    }

    @Override
    public Link join(GroupId group, Receiver node) {
        var joined = transport.join(group, new Router(node));
        link = joined;
        return new Link() {
            @Override
            public void removed(Set<MemberId> ids) {
                joined.removed(ids);
            }

            @Override
            public void members(SortedMap<MemberId, String> addresses) {
                joined.members(addresses);
                members = List.copyOf(addresses.keySet());
            }

            @Override
            public void send(MemberId to, PeerMessage message) {
                joined.send(to, message);
            }

            @Override
            public void close() {
                joined.close();
            }
        };
    }

    @Override
    public void close() {
        transport.close();
    }

    private void tell(MemberId about, Runnable call) {
        try {
            if (members.contains(about)) {
                call.run();
            }
        } catch (RuntimeException failure) {
            LOG.warn("member {}: the listener for messages has failed", self, failure);
        }
    }

    private final class Router implements Receiver {
        private final Receiver node;

        Router(Receiver node) {
            this.node = node;
        }

        @Override
        public void onMessage(MemberId from, PeerMessage message) {
            if (!(message instanceof PeerMessage.Application(var content))) {
                node.onMessage(from, message);
            } else if (content.remaining() <= BYTES_MAX) {
                tell(from, () -> listener.onMessage(from, content.asReadOnlyBuffer()));
            }
        }

        @Override
        public void onUnreachable(MemberId member) {
            node.onUnreachable(member);
        }

        @Override
        public void onDisconnected(MemberId member) {
            node.onDisconnected(member);
            tell(member, () -> listener.onDisconnected(member));
        }
    }
}
