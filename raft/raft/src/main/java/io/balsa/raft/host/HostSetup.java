package io.balsa.raft.host;

import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.runtime.OpenResources;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.SortedMap;
import java.util.SplittableRandom;

/// Everything needed to open a host. [RaftHostBuilder] has defaults for all of it.
///
/// @param id from 1 to 999,999
/// @param hosts the addresses of this host and of others, in the transport's format
/// @param groups the settings of every group
public record HostSetup<R>(
        MemberId id,
        SortedMap<MemberId, String> hosts,
        HostOptions options,
        GroupSettings groups,
        Environment environment,
        StateMachines<R> machines,
        Customizer<R> customizer) {

    public HostSetup {
        if (!hosts.containsKey(ReplicaIds.checkHost(id))) {
            throw new IllegalArgumentException(
                    "the list of hosts must include this one, host %s".formatted(id));
        }
        hosts.keySet().forEach(ReplicaIds::checkHost);
    }

    /// Changes the setup of each replica that starts.
    public interface Customizer<R> {
        RaftSetup<R> apply(RaftSetup<R> setup) throws IOException;
    }

    /// See [RaftSetup]. The rate and the number of snapshot transfers are limited for all groups
    /// together.
    public record GroupSettings(
            Timing timing,
            Limits limits,
            NodeLimits nodeLimits,
            ProtocolOptions options,
            SnapshotOptions snapshots) {
        public <R> RaftSetup<R> setup(
                MemberId member,
                GroupId group,
                @Nullable Membership bootstrap,
                RaftSetup.Environment environment,
                StateMachine<R> machine) {
            return new RaftSetup<>(
                    member,
                    group,
                    timing,
                    limits,
                    nodeLimits,
                    options,
                    snapshots,
                    bootstrap,
                    environment,
                    machine);
        }
    }

    /// The disk, the network and the threads of a host. The simulator replaces these.
    ///
    /// @param runtime creates the lanes of the host and of all its replicas
    /// @param segmentBytes the size of the log's files
    /// @param resources closed with the host
    public record Environment(
            NodeRuntime runtime,
            HostDisk disk,
            int segmentBytes,
            PeerTransport transport,
            SplittableRandom random,
            OpenResources resources) {}
}
