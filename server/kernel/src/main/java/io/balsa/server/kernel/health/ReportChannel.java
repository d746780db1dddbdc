package io.balsa.server.kernel.health;

import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.PeerMessages;
import io.balsa.wire.v1.HealthReport;

import java.nio.ByteBuffer;

/// Carries health reports between members, best effort. Thread-safe.
final class ReportChannel implements PeerMessages.Listener {
    private final PeerMessages messages;
    private final PeerReports reports;

    private ReportChannel(PeerMessages messages, PeerReports reports) {
        this.messages = messages;
        this.reports = reports;
    }

    /// Begins to pass the reports of other members to `reports`.
    static ReportChannel open(PeerMessages messages, PeerReports reports) {
        var channel = new ReportChannel(messages, reports);
        messages.listen(channel);
        return channel;
    }

    /// A report takes a few hundred bytes, and the leader's about as much for each problem.
    void broadcast(RaftState state, HealthReport report) {
        var message = ByteBuffer.wrap(report.toByteArray());
        for (var member : state.membership().members()) {
            if (!member.equals(state.member()) && message.remaining() <= PeerMessages.BYTES_MAX) {
                messages.send(member, message);
            }
        }
    }

    /// See [PeerMessages#failure].
    String failure(MemberId member) {
        return messages.failure(member);
    }

    @Override
    public void onMessage(MemberId from, ByteBuffer message) {
        try {
            reports.add(from, HealthReport.parseFrom(message));
        } catch (InvalidProtocolBufferException _) {
            // It counts as lost.
        }
    }

    @Override
    public void onDisconnected(MemberId member) {
        reports.onDisconnected(member);
    }
}
