package io.balsa.raft.net.protocol;

import io.balsa.raft.core.Message;
import io.balsa.raft.net.PeerMessage;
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
            case PeerMessage.Protocol raft -> of(raft.message());
            case PeerMessage.Proposal unused -> REPLICATION;
            case PeerMessage.ProposalAccepted unused -> REPLICATION;
            case PeerMessage.ProposalRejected unused -> REPLICATION;
            case PeerMessage.ChangeRequest unused -> REPLICATION;
            case PeerMessage.ChangeResponse unused -> REPLICATION;
            case PeerMessage.AppliedDigest unused -> REPLICATION;
            case PeerMessage.Repair unused -> SNAPSHOT;
            case PeerMessage.Transfer unused -> SNAPSHOT;
            case PeerMessage.Application unused -> LEADERSHIP;
            case PeerMessage.Activity unused -> LEADERSHIP;
            case PeerMessage.Echo unused -> LEADERSHIP;
            case PeerMessage.VersionCheck unused -> LEADERSHIP;
            case PeerMessage.Labelled labelled -> of(labelled.body());
            case PeerMessage.Routed routed -> of(routed.message());
        };
    }

    private static TrafficKind of(Message message) {
        return switch (message) {
            case Message.RequestPreVote unused -> LEADERSHIP;
            case Message.PreVote unused -> LEADERSHIP;
            case Message.RequestVote unused -> LEADERSHIP;
            case Message.Vote unused -> LEADERSHIP;
            case Message.Heartbeat unused -> LEADERSHIP;
            case Message.HeartbeatResponse unused -> LEADERSHIP;
            case Message.TimeoutNow unused -> LEADERSHIP;
            case Message.Removed unused -> LEADERSHIP;
            case Message.Isolate unused -> LEADERSHIP;
            case Message.Isolated unused -> LEADERSHIP;
            case Message.Readmit unused -> LEADERSHIP;
            case Message.Proven unused -> LEADERSHIP;
            case Message.AppendEntries unused -> REPLICATION;
            case Message.Appended unused -> REPLICATION;
            case Message.Buffered unused -> REPLICATION;
            case Message.Conflict unused -> REPLICATION;
            case Message.CommitNotice unused -> REPLICATION;
            case Message.RequestReadIndex unused -> REPLICATION;
            case Message.ReadIndex unused -> REPLICATION;
        };
    }
}
