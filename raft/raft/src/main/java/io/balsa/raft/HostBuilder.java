package io.balsa.raft;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.OpenResources;
import io.balsa.base.time.Nanos;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.host.ClusterName;
import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.MemberAddresses;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.message.EncodingTransport;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.SharedSecret;
import io.balsa.raft.spi.Transport;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;

/// The settings that a [RaftMember] and a [RaftHost] have in common. On a `RaftHost`, those of a
/// group apply to each of its groups. Not thread-safe.
///
/// An invalid value causes an [IllegalArgumentException], at the latest at the start.
///
/// @param <B> the concrete builder
public abstract sealed class HostBuilder<B extends HostBuilder<B>>
        permits RaftMemberBuilder, RaftHostBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(HostBuilder.class);

    private @Nullable MemberId id;
    private ClusterName cluster = new ClusterName("balsa");
    private @Nullable PeerAddress listen;
    private @Nullable Path dataDirectory;
    private Duration heartbeatInterval = Duration.ofNanos(Timing.DEFAULT.heartbeatNanos());
    private Duration electionTimeout = Duration.ofNanos(Timing.DEFAULT.electionMinNanos());
    private NodeLimits nodeLimits = NodeLimits.DEFAULT;
    private ProtocolOptions options;
    private SnapshotPolicy snapshots;
    private MergePolicy merges = MergePolicy.DEFAULT;
    private SnapshotTransferLimits transfers = SnapshotTransferLimits.DEFAULT;
    private @Nullable TlsFiles tls;
    private @Nullable SecretProofs secret;
    private TransportProtocol protocol = new TcpProtocol();
    private @Nullable Transport transport;
    private boolean checksContracts;
    private int version;

    /// A transport, and the threads that go with it.
    record Network(PeerTransport transport, LaneRuntime runtime) {}

    HostBuilder(ProtocolOptions options, SnapshotPolicy snapshots) {
        this.options = options;
        this.snapshots = snapshots;
    }

    abstract B self();

    /// Opens something and its resources, which are closed if that fails.
    interface Opening<T> {
        T open(OpenResources resources) throws IOException;
    }

    /// The caller's interrupt is put off, because it would close files, and a callback would clear
    /// it.
    static <T> T opened(Opening<T> opening) throws IOException {
        var wasInterrupted = Thread.interrupted();
        var resources = new OpenResources();
        try {
            return opening.open(resources);
        } catch (IOException | RuntimeException | Error failure) {
            resources.close();
            throw failure;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    // ---- Identity ----

    /// The id of this member or host: positive, and for a host below 1,000,000. Never reuse the id
    /// of one that was removed or has lost its data.
    public B id(long id) {
        this.id = MemberId.of(id);
        return self();
    }

    /// The name of the cluster. Members of differently named clusters refuse each other's
    /// connections. Groups that have the same name also ignore each other, but a new member joins
    /// the first that calls it. The default is `balsa`.
    public B cluster(String name) {
        cluster = new ClusterName(name);
        return self();
    }

    /// The version of your application, which you raise when its state machine learns new commands.
    /// [GroupMembership#membersBelow] tells whether all members have it. The default is 0.
    public B version(int version) {
        if (version < 0) {
            throw new IllegalArgumentException("a version must not be negative, got " + version);
        }
        this.version = version;
        return self();
    }

    /// The address to listen on for peers, as `host:port`, if it differs from the one that the
    /// others use.
    public B listen(String address) {
        listen = PeerAddress.parse(address);
        return self();
    }

    /// The directory for the log, the snapshots and the checkpoints. Created if necessary; rejected
    /// if it belongs to another member or host. Damaged files are repaired with the help of the
    /// other members.
    public B dataDirectory(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
        return self();
    }

    // ---- Time and leadership ----

    /// The default is 100 ms. Use the same everywhere.
    public B heartbeatInterval(Duration interval) {
        heartbeatInterval = checkTime(interval);
        return self();
    }

    /// How long the leader may be silent. Each timeout is randomized between this and twice as
    /// much. It should be ten heartbeat intervals; the default is 1 s. Use the same everywhere.
    public B electionTimeout(Duration timeout) {
        electionTimeout = checkTime(timeout);
        return self();
    }

    private static Duration checkTime(Duration time) {
        if (!time.isPositive() || time.toDays() > 0) {
            throw new IllegalArgumentException("expected a positive time below a day, got " + time);
        }
        return time;
    }

    /// The timeout of a request without one of its own. The default is 10 s.
    public B requestTimeout(Duration timeout) {
        nodeLimits = nodeLimits.withRequestTimeout(timeout);
        return self();
    }

    /// From 0 to 100, the default. A lower priority campaigns later, and is passed over when a
    /// leader hands over. With 0, it leads only if no other member can.
    public B priority(int priority) {
        options = options.withPriority(priority);
        return self();
    }

    /// Enables [Consistency#LEASE]. Call it on all members or on none.
    ///
    /// @param clockDriftMax for example 0.01, if the clock rates of any two members differ by less
    ///   than 1 %
    public B leaseReads(double clockDriftMax) {
        options = options.withLeaseReads(clockDriftMax);
        return self();
    }

    /// The size of the largest command. The default is 2 MiB. Use the same everywhere.
    ///
    /// @throws IllegalArgumentException above 8 MiB, half of the largest message between members
    public B commandBytesMax(int bytes) {
        var most = TransportOptions.DEFAULT.limits().commandBytesMax();
        if (bytes > most) {
            throw new IllegalArgumentException(
                    "commandBytesMax must be at most %d: split larger commands".formatted(most));
        }
        nodeLimits = nodeLimits.withCommandBytesMax(bytes);
        return self();
    }

    // ---- Snapshots ----

    /// Takes a snapshot after this many entries, or bytes of entries. The default is 100,000 or 256
    /// MiB for a member, and 10,000 or 32 MiB on a `RaftHost`. One of more than 1 MiB also waits
    /// until the log is a quarter of its size, unless it is a checkpoint or a delta.
    public B snapshotAfter(long entries, long bytes) {
        snapshots = new SnapshotPolicy(entries, bytes, snapshots.periodNanos());
        return self();
    }

    /// Also takes a snapshot at this interval, if anything was applied. By default, it does not.
    public B snapshotInterval(Duration interval) {
        snapshots = snapshots.withPeriod(interval);
        return self();
    }

    /// How much of the log is kept after a snapshot, so that a member that was down briefly needs
    /// none. The default is 10,000 entries or 64 MiB for a member, and 1,000 or 4 MiB on a
    /// `RaftHost`.
    public B retainLog(long entries, long bytes) {
        options = options.withRetention(entries, bytes);
        return self();
    }

    /// Merges the deltas of an [Incremental] state machine when there are this many, when they have
    /// this size, or when their base has this age. The default is 5, 300 MiB or an hour.
    public B mergeDeltasAfter(int deltas, long bytes, Duration baseAge) {
        merges = new MergePolicy(deltas, bytes, Nanos.of(baseAge));
        return self();
    }

    /// The rate at which all snapshots and their files are sent together. The default is 64 MiB/s.
    public B transferBytesPerSecondMax(long bytes) {
        transfers = transfers.withBytesPerSecondMax(bytes);
        return self();
    }

    /// How many snapshots are sent at the same time. The default is 2.
    public B transfersMax(int count) {
        transfers = transfers.withTransfersMax(count);
        return self();
    }

    /// The size of the pieces of a snapshot, at most 2 MiB. The default is 256 KiB.
    public B transferChunkBytes(int bytes) {
        transfers = transfers.withChunkBytes(bytes);
        return self();
    }

    // ---- Network ----

    /// Enables mutual TLS, with PEM files that are reloaded when they change. The certificate must
    /// be valid for the host name that the others use.
    ///
    /// @param authority the certificates that those of the others must be signed by
    public B tls(Path certificate, Path key, Path authority) {
        tls = new TlsFiles(new TlsFiles.CertificateAndKey(certificate, key), authority);
        return self();
    }

    /// A secret that all members share, so that no other process can impersonate one. Generate it
    /// with `openssl rand -hex 32`. It does not encrypt traffic; [#tls] does.
    ///
    /// @param secrets one, or the old and the new one during a rotation
    public B secret(String... secrets) {
        secret = new SecretProofs(SharedSecret.of(secrets));
        return self();
    }

    /// Uses gRPC or HTTP on Balsa's connections, instead of plain frames. Use the same everywhere.
    public B protocol(Transport.Protocol protocol) {
        if (!(protocol instanceof TransportProtocol known)) {
            throw new IllegalArgumentException("for a protocol of your own, implement Transport");
        }
        this.protocol = known;
        return self();
    }

    /// Uses your own transport instead of Balsa's connections. It is closed with the member or
    /// host.
    public B transport(Transport transport) {
        this.transport = transport;
        return self();
    }

    /// Checks each call of the log, the snapshots and the state machine, and its result. A
    /// violation stops the member with an error that names the rule. It is cheap enough for
    /// production, but turns off [Batching].
    public B checkContracts() {
        checksContracts = true;
        return self();
    }

    // ---- For the concrete builders ----

    MemberId requireId() {
        return require(id, "an id");
    }

    static <T> T require(@Nullable T part, String what) {
        if (part == null) {
            throw new IllegalStateException("the builder needs " + what);
        }
        return part;
    }

    boolean hasDataDirectory() {
        return dataDirectory != null;
    }

    /// @param group marks the directory as that of a member or of a `RaftHost`
    DataDirectory openDirectory(long group) throws IOException {
        return DataDirectory.open(
                require(dataDirectory, "a data directory"), cluster.id(), requireId(), group);
    }

    HostSetup.GroupSettings groupSettings() {
        var election = electionTimeout.toNanos();
        return new HostSetup.GroupSettings(
                new Timing(heartbeatInterval.toNanos(), election, 2 * election),
                Limits.DEFAULT,
                nodeLimits,
                options,
                new SnapshotOptions(snapshots, merges, transfers));
    }

    /// @param directory null for a member in memory
    <R> RaftSetup<R> customize(RaftSetup<R> setup, @Nullable DataDirectory directory) {
        var mark =
                directory == null
                        ? Versions.NONE.directory()
                        : (Versions.Directory) directory::admitCharters;
        var versioned = setup.withVersions(new Versions(version, mark));
        return checksContracts ? versioned.checked() : versioned;
    }

    /// @param known the addresses of the others, and perhaps of this one
    Network openNetwork(MemberAddresses known, LaneRuntime threads, OpenResources resources)
            throws IOException {
        if (transport != null) {
            if (tls != null || secret != null) {
                throw new IllegalArgumentException(
                        "your own transport must authenticate its peers itself:"
                                + " remove tls and secret");
            }
            return new Network(
                    resources.add(EncodingTransport.start(transport, cluster.id(), threads)),
                    threads);
        }
        var address =
                require(
                        listen != null ? listen : known.addresses().get(requireId()),
                        "an address to listen on: its own among the members or hosts, or listen");
        var security =
                secret == null ? TransportOptions.DEFAULT : TransportOptions.DEFAULT.with(secret);
        if (tls != null) {
            try {
                security = security.with(resources.add(Credentials.open("peer", tls)));
            } catch (TlsException unusable) {
                throw new IOException(unusable.getMessage(), unusable);
            }
        }
        if (!security.authenticatesPeers() && !isLocal(address)) {
            LOG.warn(
                    "INSECURE: peer traffic is unauthenticated, so anyone who can"
                            + " reach {} can impersonate a member and change all data."
                            + " Configure mutual TLS or a shared secret on all members, or"
                            + " listen on 127.0.0.1",
                    address);
        }
        var sockets =
                resources.add(
                        SocketTransport.open(
                                protocol,
                                new Identity(cluster.id(), requireId()),
                                address,
                                known.addresses(),
                                security));
        return new Network(sockets, sockets.runtime(threads));
    }

    private static boolean isLocal(PeerAddress listen) {
        var address = new InetSocketAddress(listen.host(), listen.port()).getAddress();
        return address != null && address.isLoopbackAddress();
    }
}
