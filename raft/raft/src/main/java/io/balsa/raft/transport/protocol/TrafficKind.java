package io.balsa.raft.transport.protocol;

import io.balsa.raft.core.Message;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.transport.v1.Wire;

/// The kinds of traffic between two members. Each has its own connections, to avoid head-of-line
/// blocking.
public enum TrafficKind {
    /// Votes and heartbeats. Rare and small.
    LEADERSHIP(Wire.Traffic.LEADERSHIP),

    /// Entries, proposals and everything else for the log.
    REPLICATION(Wire.Traffic.REPLICATION),

    /// Snapshots and files. Large and not urgent.
    SNAPSHOT(Wire.Traffic.SNAPSHOT);

    private final Wire.Traffic wire;

    TrafficKind(Wire.Traffic wire) {
        this.wire = wire;
    }

    public Wire.Traffic wire() {
        return wire;
    }

    public static TrafficKind of(Wire.Traffic wire) throws MalformedFrame {
        for (var traffic : values()) {
            if (traffic.wire == wire) {
                return traffic;
            }
        }
        throw new MalformedFrame("unknown kind of traffic");
    }

    public static TrafficKind of(PeerMessage message) {
        return switch (message) {
            case PeerMessage.Protocol(var protocol, _) -> of(protocol);
            case PeerMessage.Proposal _,
                    PeerMessage.ProposalAccepted _,
                    PeerMessage.ProposalRejected _,
                    PeerMessage.ChangeRequest _,
                    PeerMessage.ChangeResponse _,
                    PeerMessage.AppliedDigest _ ->
                    REPLICATION;
            case PeerMessage.Transfer _ -> SNAPSHOT;
            case PeerMessage.Application _, PeerMessage.Activity _ -> LEADERSHIP;
            case PeerMessage.Routed routed -> of(routed.message());
        };
    }

    private static TrafficKind of(Message message) {
        return switch (message) {
            case Message.RequestPreVote _,
                    Message.PreVote _,
                    Message.RequestVote _,
                    Message.Vote _,
                    Message.Heartbeat _,
                    Message.HeartbeatResponse _,
                    Message.TimeoutNow _,
                    Message.Removed _,
                    Message.Isolate _,
                    Message.Isolated _,
                    Message.Readmit _,
                    Message.Proven _ ->
                    LEADERSHIP;
            case Message.AppendEntries _,
                    Message.Appended _,
                    Message.Conflict _,
                    Message.CommitNotice _,
                    Message.RequestReadIndex _,
                    Message.ReadIndex _ ->
                    REPLICATION;
        };
    }
}
