package io.balsa.benchmarks.group.balsa;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An in-process network for one group. Sending a message calls its receiver directly, so that no
/// transport is measured.
final class InProcessNetwork {
    private static final Logger log = LoggerFactory.getLogger(InProcessNetwork.class);

    private final Map<MemberId, Calls> members = new ConcurrentHashMap<>();

    /// The transport of one member.
    PeerTransport transport(MemberId self) {
        return new PeerTransport() {
            @Override
            public Link join(GroupId group, Receiver receiver) {
                var calls = new Calls(self, receiver);
                if (members.putIfAbsent(self, calls) != null) {
                    throw new IllegalStateException("member %s has already joined".formatted(self));
                }
                return calls;
            }

            @Override
            public void close() {
                var calls = members.get(self);
                if (calls != null) {
                    calls.close();
                }
            }
        };
    }

    private final class Calls implements PeerTransport.Link {
        private final MemberId self;
        private final PeerTransport.Receiver receiver;
        private final Set<MemberId> unreachable = ConcurrentHashMap.newKeySet();
        private volatile boolean isOpen = true;

        Calls(MemberId self, PeerTransport.Receiver receiver) {
            this.self = self;
            this.receiver = receiver;
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            if (!isOpen) {
                return;
            }
            var target = members.get(to);
            if (target != null) {
                unreachable.remove(to);
                target.receive(self, message);
            } else if (unreachable.add(to)) {
                receiver.onUnreachable(to);
            }
        }

        @SuppressWarnings("CatchingUnchecked")
        private void receive(MemberId from, PeerMessage message) {
            try {
                receiver.onMessage(from, message);
            } catch (RuntimeException e) {
                log.error("a message receiver failed", e);
            }
        }

        @Override
        public void close() {
            isOpen = false;
            members.remove(self, this);
        }
    }
}
