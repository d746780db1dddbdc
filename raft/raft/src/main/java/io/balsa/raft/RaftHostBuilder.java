package io.balsa.raft;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.host.ClusterName;
import io.balsa.raft.host.HostDisk;
import io.balsa.raft.host.HostOptions;
import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.MemberAddresses;
import io.balsa.raft.host.ReplicaIds;
import io.balsa.raft.host.SharedThreads;
import io.balsa.raft.host.TcpTransport;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.node.SnapshotPolicy;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.raft.transport.TransportOptions;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/// Configures and opens a host. Required: [#id], [#hosts] and [#dataDirectory].
///
/// @param <R> the result type of a command
public final class RaftHostBuilder<R> {
    /// Each entry in the log costs heap, in every group. So a group takes a snapshot after 10,000
    /// entries or 32 MiB, which is sooner than a single member does.
    public static final SnapshotOptions SNAPSHOT_OPTIONS =
            SnapshotOptions.of(SnapshotPolicy.everyEntries(10_000).withBytesMax(32 << 20));

    /// For the same reason, a group keeps only 1,000 entries or 4 MiB after a snapshot.
    public static final ProtocolOptions OPTIONS =
            ProtocolOptions.DEFAULT.withRetention(1_000, 4 << 20);

    /// Marks a data directory as a host's, so that a single member rejects it, and vice versa.
    private static final long ALL_GROUPS = 0;

    private final StateMachines<R> machines;
    private @Nullable MemberId id;
    private ClusterName cluster = new ClusterName("balsa");
    private MemberAddresses hosts = MemberAddresses.NONE;
    private @Nullable PeerAddress listen;
    private @Nullable Path dataDirectory;
    private Timing timing = RaftMemberBuilder.TIMING;
    private Limits limits = Limits.DEFAULT;
    private NodeLimits nodeLimits = NodeLimits.DEFAULT;
    private ProtocolOptions options = OPTIONS;
    private SnapshotOptions snapshotOptions = SNAPSHOT_OPTIONS;
    private HostOptions hostOptions = HostOptions.DEFAULT;
    private TransportOptions transportOptions = TransportOptions.DEFAULT;
    private @Nullable SharedSecret secret;
    private int applyThreads = Math.max(2, Runtime.getRuntime().availableProcessors());

    RaftHostBuilder(StateMachines<R> machines) {
        this.machines = machines;
    }

    /// The host's id, from 1 to 999,999. Never reuse the id of a host that has lost its data.
    public RaftHostBuilder<R> id(long id) {
        this.id = ReplicaIds.checkHost(MemberId.of(id));
        return this;
    }

    /// The name of the cluster. Hosts of differently named clusters reject each other. The default
    /// is `balsa`.
    public RaftHostBuilder<R> cluster(String name) {
        cluster = new ClusterName(name);
        return this;
    }

    /// The addresses of this host and of the others that it should connect to, as
    /// `1=host:port,2=host:port`. They take precedence over the addresses in memberships.
    public RaftHostBuilder<R> hosts(String hosts) {
        return hosts(MemberAddresses.parse(hosts));
    }

    /// The addresses of this host and of the others that it should connect to.
    public RaftHostBuilder<R> hosts(MemberAddresses hosts) {
        this.hosts = hosts;
        return this;
    }

    /// The address to listen on, if it differs from this host's entry in [#hosts].
    public RaftHostBuilder<R> listen(String address) {
        listen = PeerAddress.parse(address);
        return this;
    }

    /// The directory for the log and the snapshots of all groups. Created if necessary; rejected if
    /// it belongs to another host.
    public RaftHostBuilder<R> dataDirectory(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
        return this;
    }

    /// Heartbeats and election timeouts, which also determine when a host counts as failed. Use the
    /// same on all hosts. The default is [RaftMemberBuilder#TIMING].
    public RaftHostBuilder<R> timing(Timing timing) {
        this.timing = timing;
        return this;
    }

    /// Limits of the protocol, for each group. The default is [Limits#DEFAULT].
    public RaftHostBuilder<R> limits(Limits limits) {
        this.limits = limits;
        return this;
    }

    /// Limits outside the protocol, for each group. The default is [NodeLimits#DEFAULT].
    public RaftHostBuilder<R> nodeLimits(NodeLimits limits) {
        nodeLimits = limits;
        return this;
    }

    /// The host's priority, lease reads, and how much log each group keeps after a snapshot. The
    /// default is [#OPTIONS].
    public RaftHostBuilder<R> options(ProtocolOptions options) {
        this.options = options;
        return this;
    }

    /// When each group takes snapshots, and how fast all groups together send them. The default is
    /// [#SNAPSHOT_OPTIONS].
    public RaftHostBuilder<R> snapshotOptions(SnapshotOptions options) {
        snapshotOptions = options;
        return this;
    }

    /// Shared budgets and leader balancing. The default is [HostOptions#DEFAULT].
    public RaftHostBuilder<R> hostOptions(HostOptions options) {
        hostOptions = options;
        return this;
    }

    /// Limits and timing of the TCP transport, and credentials for mutual TLS. The default is
    /// [TransportOptions#DEFAULT], without TLS.
    public RaftHostBuilder<R> transportOptions(TransportOptions options) {
        transportOptions = options;
        return this;
    }

    /// A secret shared by all hosts: see [RaftMemberBuilder#secret].
    public RaftHostBuilder<R> secret(SharedSecret secret) {
        this.secret = secret;
        return this;
    }

    /// The number of threads that run state machines. The default is the number of CPUs, and at
    /// least 2. Use more if state machines block.
    public RaftHostBuilder<R> applyThreads(int count) {
        if (count <= 0) {
            throw new IllegalArgumentException("a host needs at least one apply thread");
        }
        applyThreads = count;
        return this;
    }

    /// Opens all resources and starts the replicas in the data directory.
    ///
    /// @throws IOException if the data directory or the port cannot be used; the message says why
    /// @throws IllegalStateException if a required setting is missing
    public RaftHost<R> open() throws IOException {
        var resources = new OpenResources();
        try {
            return open(require(id, "an id"), resources);
        } catch (IOException | RuntimeException failure) {
            resources.close();
            throw failure;
        }
    }

    private RaftHost<R> open(MemberId self, OpenResources resources) throws IOException {
        var address = require(hosts.addresses().get(self), "its own address among the hosts");
        var path = require(dataDirectory, "a data directory");
        var directory = resources.add(DataDirectory.open(path, cluster.id(), self, ALL_GROUPS));
        var transport =
                resources.add(
                        TcpTransport.open(
                                new Identity(cluster.id(), self),
                                listen == null ? address : listen,
                                hosts,
                                secret == null ? transportOptions : transportOptions.with(secret)));
        transport.advertise(address);
        var threads = resources.add(new SharedThreads("host-" + self, applyThreads));
        var environment =
                new HostSetup.Environment(
                        transport.runtime(threads),
                        new Directories(directory),
                        SharedLog.SEGMENT_BYTES,
                        transport,
                        new SplittableRandom(),
                        resources);
        var groups =
                new HostSetup.GroupSettings(timing, limits, nodeLimits, options, snapshotOptions);
        return RaftHost.open(
                new HostSetup<>(self, hosts.texts(), hostOptions, groups, environment, machines));
    }

    private static <T> T require(@Nullable T part, String what) {
        if (part == null) {
            throw new IllegalStateException("a host needs " + what);
        }
        return part;
    }

    private record Directories(DataDirectory root) implements HostDisk {
        @Override
        public Disk directory(String name) throws IOException {
            return root.lazyDisk(name);
        }

        @Override
        public void delete(String name) throws IOException {
            root.deleteDisk(name);
        }
    }
}
