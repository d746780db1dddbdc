package io.balsa.server.kernel.health;

import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.net.PeerTransport.Receiver;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/// The transport of one Raft node, which also carries health reports. Thread-safe.
public final class ReportTransport implements PeerTransport {
    /// A report takes a few hundred bytes, and the leader's about as much for each problem.
    private static final int REPORT_BYTES_MAX = 256 << 10;

    private final PeerTransport transport;

    private volatile @Nullable Link link;

    /// The current and former members that the transport has addresses of.
    private volatile List<MemberId> members = List.of();

    private volatile @Nullable PeerReports reports;

    public ReportTransport(PeerTransport transport) {
        this.transport = transport;
    }

    void deliverTo(PeerReports receiver) {
        reports = receiver;
    }

    /// Sends a report to all other members, best effort.
    void broadcast(RaftState state, HealthReport report) {
        var joined = link;
        var message = new PeerMessage.Application(ByteBuffer.wrap(report.toByteArray()));
        for (var member : members) {
            if (joined != null
                    && !member.equals(state.member())
                    && state.membership().isMember(member)) {
                joined.send(member, message);
            }
        }
    }

    /// See [Link#failure].
    String failure(MemberId member) {
        var joined = link;
        return joined == null ? "" : joined.failure(member);
    }

    @Override
    public Link join(GroupId group, Receiver node) {
        var joined = transport.join(group, new ReportReceiver(node));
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

    private final class ReportReceiver implements Receiver {
        private final Receiver node;

        ReportReceiver(Receiver node) {
            this.node = node;
        }

        @Override
        public void onMessage(MemberId from, PeerMessage message) {
            if (message instanceof PeerMessage.Application(var content)) {
                onReport(from, content);
            } else {
                node.onMessage(from, message);
            }
        }

        private void onReport(MemberId from, ByteBuffer content) {
            var receiver = reports;
            if (receiver == null
                    || !members.contains(from)
                    || content.remaining() > REPORT_BYTES_MAX) {
                return;
            }
            try {
                receiver.add(from, HealthReport.parseFrom(content));
            } catch (InvalidProtocolBufferException _) {
                // It counts as lost.
            }
        }

        @Override
        public void onUnreachable(MemberId member) {
            node.onUnreachable(member);
        }

        @Override
        public void onDisconnected(MemberId member) {
            node.onDisconnected(member);
            var receiver = reports;
            if (receiver != null && members.contains(member)) {
                receiver.onDisconnected(member);
            }
        }
    }
}
