package io.balsa.raft.host;

import io.balsa.base.Disk;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SplittableRandom;

/// Everything needed to open a host. `RaftHostBuilder` has defaults for all of it.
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
                    Versions.NONE,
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
            LaneRuntime runtime,
            HostDisk disk,
            int segmentBytes,
            PeerTransport transport,
            SplittableRandom random,
            OpenResources resources) {}

    /// The directories of a host. The simulator replaces them.
    public interface HostDisk {
        /// The files of a directory, which is created at the latest with its first file.
        Disk directory(String name) throws IOException;

        /// Durably deletes a directory, if it exists.
        void delete(String name) throws IOException;

        /// The path of a directory that its user creates. [#delete] deletes it too.
        Path path(String name) throws IOException;
    }

    /// The limits and the behavior of a host as a whole: see `RaftHostBuilder`.
    ///
    /// @param electionsMax the maximum number of groups that campaign at the same time
    public record HostOptions(
            long memoryBytesMax,
            long logBytesMax,
            int groupsMax,
            int electionsMax,
            boolean balancesLeaders) {
        public static final HostOptions DEFAULT =
                new HostOptions(
                        Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4),
                        4L << 30,
                        100_000,
                        64,
                        true);

        public HostOptions {
            if (memoryBytesMax <= 0 || logBytesMax <= 0 || groupsMax <= 0 || electionsMax <= 0) {
                throw new IllegalArgumentException("every limit must be positive");
            }
        }
    }
}
