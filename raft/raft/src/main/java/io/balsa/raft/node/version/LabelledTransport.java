package io.balsa.raft.node.version;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Label;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.SortedMap;

/// The transport of one member. It labels what the member sends, and delivers only the bodies of
/// those messages that its [VersionGate] admits.
public final class LabelledTransport implements PeerTransport {
    private static final Logger LOG = LoggerFactory.getLogger(LabelledTransport.class);
    private static final long WARNING_NANOS = MINUTES.toNanos(1);

    private final RaftSetup<?> setup;
    private final VersionGate gate;
    private final Runnable onVersionCheck;
    private volatile @Nullable Link link;
    private volatile long warnAt = Long.MIN_VALUE;

    /// @param onVersionCheck called after the response to a [PeerMessage.VersionCheck]
    public LabelledTransport(RaftSetup<?> setup, VersionGate gate, Runnable onVersionCheck) {
        this.setup = setup;
        this.gate = gate;
        this.onVersionCheck = onVersionCheck;
    }

    @Override
    public Link join(GroupId group, Receiver member) {
        var joined =
                new LabellingLink(setup.environment().transport().join(group, new Filter(member)));
        link = joined;
        return joined;
    }

    @Override
    public void close() {
        setup.environment().transport().close();
    }

    private void warn(String format, MemberId from) {
        var now = setup.environment().runtime().now();
        if (now >= warnAt) {
            warnAt = now + WARNING_NANOS;
            setup.environment().logger(LOG).warn(format, setup.member(), from);
        }
    }

    private final class LabellingLink implements Link {
        private final Link plain;

        LabellingLink(Link plain) {
            this.plain = plain;
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            plain.send(to, new PeerMessage.Labelled(gate.label(), message));
        }

        @Override
        public void members(SortedMap<MemberId, String> addresses) {
            plain.members(addresses);
        }

        @Override
        public void removed(Set<MemberId> members) {
            plain.removed(members);
        }

        @Override
        public String failure(MemberId member) {
            return plain.failure(member);
        }

        @Override
        public void close() {
            plain.close();
        }
    }

    private final class Filter implements Receiver {
        private final Receiver member;

        Filter(Receiver member) {
            this.member = member;
        }

        @Override
        public void onMessage(MemberId from, PeerMessage message) {
            var sender = Label.of(message);
            if (sender.isForeignTo(gate.charter().identity())) {
                warn(
                        "member {} ignores member {} of another group with the same cluster name:"
                                + " check the addresses, and name each deployment differently",
                        from);
            } else if (gate.isTooOld(sender)) {
                warn(
                        "member {} ignores member {}, whose version of Balsa is too old for the"
                                + " group's formats: upgrade it",
                        from);
            } else {
                gate.onMessage(from, sender, message.body());
                deliver(from, message.body());
            }
        }

        private void deliver(MemberId from, PeerMessage body) {
            var joined = link;
            if (!(body instanceof PeerMessage.VersionCheck check)) {
                member.onMessage(from, body);
            } else if (check.isResponse()) {
                onVersionCheck.run();
            } else if (joined != null) {
                joined.send(from, new PeerMessage.VersionCheck(true));
            }
        }

        @Override
        public void onUnreachable(MemberId peer) {
            member.onUnreachable(peer);
        }

        @Override
        public void onDisconnected(MemberId peer) {
            member.onDisconnected(peer);
        }
    }
}
