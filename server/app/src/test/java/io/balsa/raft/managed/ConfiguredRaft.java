package io.balsa.raft.managed;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.server.main.config.RaftSettings;
import io.balsa.server.main.config.ServerConfig;

/// The options that the Raft library has after it was given a server's configuration.
public record ConfiguredRaft(
        Timing timing,
        Limits replicationLimits,
        NodeLimits nodeLimits,
        ProtocolOptions protocolOptions,
        SnapshotOptions snapshots) {
    public static ConfiguredRaft of(ServerConfig config) {
        var raft = RaftSettings.applied(config, ManagedMember.of((_, command) -> command));
        return new ConfiguredRaft(
                raft.timing, raft.limits, raft.nodeLimits, raft.options, raft.snapshots);
    }
}
