package io.balsa.raft;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.host.ClusterName;
import io.balsa.raft.host.MemberAddresses;
import io.balsa.raft.host.TcpTransport;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.node.runtime.ThreadRuntime;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.socket.SocketTransport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;

/// Configures and starts a member. Required: [#id]; [#dataDirectory] or a [#log]; and an address,
/// from [#initialMembers], [#listen] or a [#transport]. Everything else has a default.
///
/// @param <R> the result type of a command
public final class RaftMemberBuilder<R> {
    /// A heartbeat interval of 100 ms and an election timeout of 1 to 2 s. Suits members in one
    /// data centre, on machines that may be busy.
    public static final Timing TIMING =
            new Timing(
                    MILLISECONDS.toNanos(100),
                    MILLISECONDS.toNanos(1_000),
                    MILLISECONDS.toNanos(2_000));

    private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);

    private final StateMachine<R> machine;
    private @Nullable MemberId id;
    private GroupId group = GroupId.FIRST;
    private ClusterName cluster = new ClusterName("balsa");
    private MemberAddresses initialMembers = MemberAddresses.NONE;
    private MemberAddresses contacts = MemberAddresses.NONE;
    private @Nullable PeerAddress listen;
    private @Nullable Path dataDirectory;
    private @Nullable LogStore log;
    private @Nullable SnapshotStore snapshots;
    private @Nullable PeerTransport transport;
    private @Nullable NodeRuntime runtime;
    private Timing timing = TIMING;
    private Limits limits = Limits.DEFAULT;
    private NodeLimits nodeLimits = NodeLimits.DEFAULT;
    private ProtocolOptions options = ProtocolOptions.DEFAULT;
    private SnapshotOptions snapshotOptions = SnapshotOptions.DEFAULT;
    private TransportOptions transportOptions = TransportOptions.DEFAULT;
    private @Nullable SharedSecret secret;
    private boolean isChecked;

    RaftMemberBuilder(StateMachine<R> machine) {
        this.machine = machine;
    }

    // ---- Identity ----

    /// The member's id, which must be positive. Never reuse the id of another or a former member,
    /// or of a member that has lost its data.
    public RaftMemberBuilder<R> id(long id) {
        this.id = MemberId.of(id);
        return this;
    }

    /// The Raft group, for applications with several groups on one [#transport]. The default is
    /// [GroupId#FIRST]. The process has the same member id in all its groups, and each group needs
    /// its own data directory.
    public RaftMemberBuilder<R> group(GroupId group) {
        this.group = group;
        return this;
    }

    /// The name of the cluster. Members of differently named clusters reject each other, so a wrong
    /// address does no harm. The default is `balsa`.
    public RaftMemberBuilder<R> cluster(String name) {
        cluster = new ClusterName(name);
        return this;
    }

    /// The initial members of the group, including this one, as `1=host:port,2=host:port`. Use the
    /// same value on all of them, at every start. Once the group exists, the membership in its log
    /// takes precedence.
    public RaftMemberBuilder<R> initialMembers(String members) {
        return initialMembers(MemberAddresses.parse(members));
    }

    /// The initial members of the group, including this one.
    public RaftMemberBuilder<R> initialMembers(MemberAddresses members) {
        initialMembers = members;
        return this;
    }

    /// Existing members that a new member contacts until it has the log. Also used when all members
    /// of a group have moved: they then find each other at these addresses, until
    /// [io.balsa.raft.node.GroupMembership#move] has updated the log.
    public RaftMemberBuilder<R> contacts(MemberAddresses members) {
        contacts = members;
        return this;
    }

    /// The address to listen on for peers, if it differs from this member's entry in
    /// [#initialMembers].
    public RaftMemberBuilder<R> listen(String address) {
        listen = PeerAddress.parse(address);
        return this;
    }

    /// The data directory for the log, the ballot and the snapshots. Created if necessary; rejected
    /// if it belongs to another member or group. Corrupt files are quarantined if there are other
    /// members to restore the data from.
    public RaftMemberBuilder<R> dataDirectory(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
        return this;
    }

    // ---- Behaviour ----

    /// Heartbeats and election timeouts. Use the same on all members. The default is [#TIMING].
    public RaftMemberBuilder<R> timing(Timing timing) {
        this.timing = timing;
        return this;
    }

    /// Shorthand: each election timeout is randomized between `election` and twice that.
    public RaftMemberBuilder<R> timing(Duration heartbeat, Duration election) {
        return timing(new Timing(heartbeat.toNanos(), election.toNanos(), 2 * election.toNanos()));
    }

    /// Limits of the protocol. The default is [Limits#DEFAULT].
    public RaftMemberBuilder<R> limits(Limits limits) {
        this.limits = limits;
        return this;
    }

    /// Limits of this member outside the protocol. The default is [NodeLimits#DEFAULT].
    public RaftMemberBuilder<R> nodeLimits(NodeLimits limits) {
        nodeLimits = limits;
        return this;
    }

    /// Priority, lease reads, and how much log is kept after a snapshot. The default is
    /// [ProtocolOptions#DEFAULT].
    public RaftMemberBuilder<R> options(ProtocolOptions options) {
        this.options = options;
        return this;
    }

    /// When to take snapshots, and how to send them. The default is [SnapshotOptions#DEFAULT].
    public RaftMemberBuilder<R> snapshotOptions(SnapshotOptions options) {
        snapshotOptions = options;
        return this;
    }

    /// Limits and timing of the TCP transport, and credentials for mutual TLS. The default is
    /// [TransportOptions#DEFAULT], without TLS.
    public RaftMemberBuilder<R> transportOptions(TransportOptions options) {
        transportOptions = options;
        return this;
    }

    /// A secret shared by all members of the cluster, so that no other process can impersonate a
    /// member. Generate one with `openssl rand -hex 32`. It does not encrypt traffic: for that,
    /// configure TLS in [#transportOptions].
    public RaftMemberBuilder<R> secret(SharedSecret secret) {
        this.secret = secret;
        return this;
    }

    /// Checks the contracts of log, snapshots and state machine at run time: see
    /// [RaftSetup#checked].
    public RaftMemberBuilder<R> checked() {
        isChecked = true;
        return this;
    }

    // ---- Custom components ----

    /// Uses your own log. It is closed with the member.
    public RaftMemberBuilder<R> log(LogStore log) {
        this.log = log;
        return this;
    }

    /// Uses your own snapshot store. It is closed with the member. With your own log and no
    /// snapshot store, the member takes no snapshots and keeps the whole log.
    public RaftMemberBuilder<R> snapshots(SnapshotStore snapshots) {
        this.snapshots = snapshots;
        return this;
    }

    /// Uses your own transport, or another one of Balsa's, such as gRPC. It is not closed with the
    /// member, because other groups may use it.
    public RaftMemberBuilder<R> transport(PeerTransport transport) {
        this.transport = transport;
        return this;
    }

    /// Uses your own threads and clock.
    public RaftMemberBuilder<R> runtime(NodeRuntime runtime) {
        this.runtime = runtime;
        return this;
    }

    // ---- Start ----

    /// Opens all resources and starts the member. It is listening when this returns, but may not
    /// know a leader yet.
    ///
    /// @throws IOException if the data directory or the port cannot be used; the message says why.
    ///   Nothing stays open, and an empty directory stays unclaimed
    /// @throws IllegalStateException if a required setting is missing
    public RaftMember<R> start() throws IOException {
        var parts = new OpenResources();
        try {
            return start(require(id, "an id"), parts);
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    private static NodeRuntime threads(MemberId self, @Nullable SocketTransport transport) {
        var threads = new ThreadRuntime("member-" + self);
        return transport == null ? threads : transport.runtime(threads);
    }

    private RaftMember<R> start(MemberId self, OpenResources parts) throws IOException {
        var stores = openStores(self, parts);
        var own = transport == null ? parts.add(openTransport(self)) : null;
        var environment =
                new RaftSetup.Environment(
                        runtime != null ? runtime : threads(self, own),
                        stores.log(),
                        stores.snapshots(),
                        transport != null ? transport : require(own, "a transport"),
                        new SplittableRandom(),
                        Observer.NONE);
        var bootstrap = initialMembers.addresses().isEmpty() ? null : initialMembers.voters();
        var setup =
                new RaftSetup<>(
                        self,
                        group,
                        timing,
                        limits,
                        nodeLimits,
                        options,
                        snapshotOptions,
                        bootstrap,
                        environment,
                        machine);
        var node = Node.start(isChecked ? setup.checked() : setup);
        stores.release(parts);
        return new RaftMember<>(node, parts, own == null ? null : address(self, own.port()));
    }

    private Stores openStores(MemberId self, OpenResources parts) throws IOException {
        if (log != null) {
            return new Stores(
                    parts.add(log), snapshots == null ? null : parts.add(snapshots), null);
        }
        var path = require(dataDirectory, "a data directory (dataDirectory) or a log");
        var directory = parts.add(DataDirectory.open(path, cluster.id(), self, group.value()));
        var claim = parts.add(directory.claim());
        if (snapshots != null) {
            var segments = parts.add(SegmentedLog.open(directory.disk("log")));
            segments.repairs().forEach(repair -> LOG.warn("in {}: {}", path, repair));
            return new Stores(segments, parts.add(snapshots), claim);
        }
        var stores =
                MemberStores.openOrRepair(
                        new SegmentFiles(directory.disk("log"), SegmentedLog.SEGMENT_BYTES),
                        directory.disk("snapshots"),
                        self);
        stores.repairs().forEach(repair -> LOG.warn("in {}: {}", path, repair));
        return new Stores(parts.add(stores.log()), parts.add(stores.snapshots()), claim);
    }

    private SocketTransport openTransport(MemberId self) throws IOException {
        var options = secret == null ? transportOptions : transportOptions.with(secret);
        var listen = address(self, null);
        return TcpTransport.open(
                new Identity(cluster.id(), self), listen, contacts.or(initialMembers), options);
    }

    /// The address to listen on, with `port` if that is already known.
    private PeerAddress address(MemberId self, @Nullable Integer port) {
        var configured = listen != null ? listen : initialMembers.addresses().get(self);
        var address = require(configured, "an address: its own in initialMembers, or listen");
        return port == null ? address : new PeerAddress(address.host(), port);
    }

    private static <T> T require(@Nullable T part, String what) {
        if (part == null) {
            throw new IllegalStateException("a member needs " + what);
        }
        return part;
    }

    /// The stores that are closed with the node.
    ///
    /// @param claim closed if the node does not start, which releases the claim on a new data
    ///   directory; null if there is no directory
    private record Stores(
            LogStore log, @Nullable SnapshotStore snapshots, @Nullable Closeable claim) {
        void release(OpenResources parts) {
            parts.release(log);
            if (claim != null) {
                parts.release(claim);
            }
            if (snapshots != null) {
                parts.release(snapshots);
            }
        }
    }
}
