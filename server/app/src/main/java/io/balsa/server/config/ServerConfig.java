package io.balsa.server.config;

import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.server.console.ConsoleMode;
import io.balsa.server.net.limit.ClientPortLimits;
import io.balsa.server.process.TokenFile;
import io.balsa.server.service.auth.RootPassword;
import io.balsa.server.service.auth.TokenSettings;
import io.balsa.server.service.autopilot.AutopilotSettings;
import io.balsa.server.service.backup.BackupLocation;
import io.balsa.server.service.backup.BackupSettings;
import io.balsa.server.service.backup.archive.RestoreTarget;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.watch.WatchLimits;
import io.balsa.server.telemetry.tracing.TracingOptions;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The validated configuration of a member.
///
/// @param advertised what the member tells the cluster about itself; empty parts have defaults
/// @param listeners all sockets to listen on; at least one for peers, and one for clients
/// @param backups the continuous backup; null for none
/// @param restore what an empty member restores; null for nothing
public record ServerConfig(
        Node node,
        MemberAttributes advertised,
        Http http,
        List<Listener> listeners,
        ConsoleMode console,
        Raft raft,
        Cluster cluster,
        AutopilotSettings autopilot,
        SnapshotOptions snapshots,
        Retention history,
        @Nullable BackupSettings backups,
        @Nullable Restore restore,
        Limits limits,
        Logging logging,
        Metrics metrics,
        Security security,
        TracingOptions tracing,
        Storage storage) {

    /// The keys that take effect without a restart.
    public static final Set<String> RELOADABLE =
            Set.of(
                    "logging.level",
                    "logging.audit",
                    "history.retention_secs",
                    "history.retention_revisions",
                    "backup.interval_secs",
                    "backup.retention_secs",
                    "limits.store_bytes_max",
                    "limits.index_bytes_max",
                    "limits.key_bytes_max",
                    "limits.value_bytes_max",
                    "limits.txn_operations_max",
                    "limits.txn_keys_max",
                    "limits.watches_per_connection_max",
                    "limits.watch_progress_interval_ms",
                    "limits.connections_max",
                    "limits.calls_per_connection_max",
                    "limits.http_head_bytes_max",
                    "limits.handshake_timeout_ms",
                    "limits.request_timeout_ms",
                    "limits.keepalive_interval_ms",
                    "limits.keepalive_timeout_ms");

    /// The URLs to listen on for `purpose`.
    public List<ListenUrl> listenUrls(Listener.Purpose purpose) {
        return listeners.stream()
                .filter(each -> each.purpose() == purpose)
                .map(Listener::url)
                .toList();
    }

    /// How members connect to each other.
    public ListenUrl.Scheme peerScheme() {
        return listenUrls(Listener.Purpose.PEERS).getFirst().scheme();
    }

    /// Whether every caller on the peer port must prove that it belongs to the cluster.
    public boolean authenticatesPeers() {
        return security.secret != null
                || (security.hasMutualPeerTls()
                        && listenUrls(Listener.Purpose.PEERS).stream().allMatch(ListenUrl::isTls));
    }

    /// Whether the first TCP listener for clients has TLS.
    public boolean hasClientTls() {
        return listenUrls(Listener.Purpose.CLIENTS).stream()
                .filter(url -> !url.isUnix())
                .limit(1)
                .anyMatch(ListenUrl::isTls);
    }

    /// Heartbeats and election timeouts.
    public Timing timing() {
        return raft.timing;
    }

    /// The member's name.
    public String name() {
        return advertised.name().isEmpty() ? "member-" + node.id : advertised.name();
    }

    /// A copy for a member whose id and cluster have been determined.
    public ServerConfig with(Node identified, Cluster found) {
        return new ServerConfig(
                identified,
                advertised,
                http,
                listeners,
                console,
                raft,
                found,
                autopilot,
                snapshots,
                history,
                backups,
                restore,
                limits,
                logging,
                metrics,
                security,
                tracing,
                storage);
    }

    /// The advertised client address: that of the first advertised URL, or else the listen address
    /// or, if that is a wildcard, the host of the advertised peer address.
    ///
    /// @param port the bound port, which may be ephemeral
    public Address clientAddress(int port) {
        for (var url : advertised.clientUrls()) {
            var address = IdentityConfigReader.tcpAddress(url);
            if (address != null && address.port() != 0 && !address.isWildcard()) {
                return address;
            }
        }
        var host = http.listen.isWildcard() ? node.advertised.host() : http.listen.host();
        return new Address(host, port);
    }

    /// What a member restores if it founds a cluster.
    ///
    /// @param from a continuous backup, a snapshot file or a data directory
    public record Restore(BackupLocation from, RestoreTarget target) {}

    /// The member itself.
    ///
    /// @param listen the address of the first listener for peers
    /// @param advertised the address that peers connect to
    /// @param dataDirectory holds all its data, and must not be shared with another member
    public record Node(MemberId id, Address listen, Address advertised, Path dataDirectory) {
        public Node with(MemberId assigned, Address peerAddress) {
            return new Node(assigned, listen, peerAddress, dataDirectory);
        }
    }

    /// The client port.
    ///
    /// @param enabled whether to serve HTTP/1.1 in addition to gRPC
    /// @param listen the address of the first TCP listener for clients
    /// @param corsOrigins the web origins that may call it; `*` for all
    /// @param allowedHosts more host names under which plaintext HTTP is served
    /// @param showsHealthDetails whether the body of `/health` has more than etcd's two fields
    /// @param isMonitoringOnly whether HTTP serves nothing but probes and metrics
    public record Http(
            boolean enabled,
            Address listen,
            Set<String> corsOrigins,
            Set<String> allowedHosts,
            boolean showsHealthDetails,
            boolean isMonitoringOnly) {}

    /// Raft settings.
    ///
    /// @param limits the leader's flow control limits
    /// @param options optional protocol features
    /// @param segmentBytes the size of a log segment
    /// @param repairsData whether to replace corrupt files with data from other members
    /// @param checksContracts whether to check the log, snapshots and state machine at run time
    public record Raft(
            Timing timing,
            io.balsa.raft.core.Limits limits,
            ProtocolOptions options,
            int segmentBytes,
            PeerProtocol peerProtocol,
            LeadershipTransfer leadershipTransfer,
            boolean repairsData,
            boolean checksContracts) {}

    /// The peer protocol. All members must use the same one.
    public enum PeerProtocol {
        GRPC,
        HTTP,
        TCP
    }

    /// What a leader does before it shuts down.
    ///
    /// @param enabled whether to transfer leadership first
    /// @param timeoutNanos how long to wait for the transfer before shutting down anyway
    public record LeadershipTransfer(boolean enabled, long timeoutNanos) {}

    /// The cluster that the member belongs to.
    ///
    /// @param name members of clusters with different names reject each other
    /// @param bootstrap whether to create the cluster if the data directory is empty
    /// @param isJoining whether to join an existing cluster
    /// @param peers the other initial members; for a joining member, any members
    /// @param id null to derive it from the initial members, or to get it from the peers
    /// @param discovery how the member gets its id; null if the configuration has it
    /// @param hasStrictReconfigCheck whether etcd's API rejects changes that endanger the quorum
    /// @param forcesNew whether a member with data drops all other members
    public record Cluster(
            String name,
            boolean bootstrap,
            boolean isJoining,
            List<Peer> peers,
            @Nullable Long id,
            @Nullable Discovery discovery,
            boolean hasStrictReconfigCheck,
            boolean forcesNew) {
        public static final String DEFAULT_NAME = "balsa";

        public Cluster {
            peers = List.copyOf(peers);
        }

        /// A copy for a member whose place in a cluster has been determined.
        ///
        /// @param found null to derive it from the initial members
        public Cluster with(
                boolean bootstraps, boolean joins, List<Peer> others, @Nullable Long found) {
            return new Cluster(
                    name,
                    bootstraps,
                    joins,
                    others,
                    found,
                    discovery,
                    hasStrictReconfigCheck,
                    forcesNew);
        }
    }

    /// Where a member without data finds the others. At most one source is set.
    ///
    /// @param initialMembers a list such as `a=http://10.0.0.1:2380`, not yet validated
    /// @param srvDomain the DNS domain whose SRV records list the members
    /// @param srvName a suffix of the service in these records
    /// @param joinAddresses peer addresses of members, through which this member adds itself
    /// @param expectedVoters how many members found a cluster at the join addresses; 0 for never
    public record Discovery(
            String initialMembers,
            String srvDomain,
            String srvName,
            List<Address> joinAddresses,
            int expectedVoters) {
        public Discovery {
            joinAddresses = List.copyOf(joinAddresses);
        }

        /// How many sources are set.
        long sources() {
            return Stream.of(initialMembers.isEmpty(), srvDomain.isEmpty(), joinAddresses.isEmpty())
                    .filter(isUnset -> !isUnset)
                    .count();
        }
    }

    /// Another member.
    ///
    /// @param address its peer address
    /// @param clientAddress its client address, if known
    public record Peer(MemberId id, Address address, @Nullable Address clientAddress) {}

    /// Limits on clients and on the member's internal queues.
    ///
    /// @param requests request size limits
    /// @param port limits of the client port, whose maximum message size is derived from `requests`
    /// @param watches limits on watches
    /// @param quota its `bytes` are 0 for as many as fit the disk
    /// @param member queue limits, whose maximum command size is derived from `requests`
    public record Limits(
            KvLimits requests,
            ClientPortLimits port,
            WatchLimits watches,
            Quota quota,
            NodeLimits member) {}

    /// What to log, in which format, and where.
    ///
    /// @param outputs `stderr`, `stdout` or files; at least one
    public record Logging(
            Level level, Format format, Audit audit, List<String> outputs, LogRotation rotation) {}

    /// When log files are rotated and deleted. 0 means never.
    ///
    /// @param days the age at which a rotated file is deleted
    /// @param files the total size of the rotated files, in full files
    public record LogRotation(long fileBytesMax, int days, int files) {}

    /// Which client requests the audit log records.
    public enum Audit {
        OFF,
        /// Changes, logins and all rejected requests.
        CHANGES,
        /// Reads as well.
        ALL
    }

    /// The minimum log level.
    public enum Level {
        TRACE,
        DEBUG,
        INFO,
        WARN,
        ERROR
    }

    /// The log format: plain text, or one JSON object per line.
    public enum Format {
        TEXT,
        JSON
    }

    /// Prometheus metrics.
    ///
    /// @param enabled whether to serve them
    /// @param isExtensive whether to add those of etcd's `--metrics=extensive`
    public record Metrics(boolean enabled, boolean isExtensive) {}

    /// How connections are protected.
    ///
    /// @param clients TLS on the client port; null for none
    /// @param peers TLS between members; null for none
    /// @param secret the secret that members share; null for none
    public record Security(
            @Nullable ClientTls clients,
            @Nullable TlsFiles peers,
            @Nullable SharedSecret secret,
            Admin admin,
            TokenSettings tokens) {
        /// Whether a member that connects with TLS must present a trusted certificate.
        public boolean hasMutualPeerTls() {
            return peers != null && peers.policy().verification().isMutual();
        }
    }

    /// TLS on the client port.
    ///
    /// @param demandsCertificate whether to reject clients without a trusted certificate
    /// @param commonNameIsUser whether a client certificate's common name authenticates that user
    /// @param autoValidity the validity of a certificate that the member generates; null if the
    ///   operator provides it
    public record ClientTls(
            TlsFiles files,
            boolean demandsCertificate,
            boolean commonNameIsUser,
            @Nullable Duration autoValidity) {}

    /// Which clients may administer the cluster. If none is set, every client may.
    ///
    /// @param token the file with the admin token
    /// @param admitsCertificates whether a client certificate is sufficient
    /// @param allowsSelfJoin whether a new member may add itself through the peer port
    /// @param rootPassword enables authentication, with this password for `root`
    public record Admin(
            @Nullable TokenFile token,
            boolean admitsCertificates,
            boolean allowsSelfJoin,
            RootPassword.@Nullable Secret rootPassword) {}

    /// The Raft log implementation.
    public enum LogKind {
        SEGMENTED,
        ROCKSDB
    }

    /// Storage settings.
    ///
    /// @param logDirectory where the log is kept; null for the data directory
    /// @param scrubIntervalNanos how often the revision files are verified; `Long.MAX_VALUE` for
    ///   never
    /// @param unusedKeys the keys that are set, but only accepted for compatibility
    public record Storage(
            LogKind log,
            @Nullable Path logDirectory,
            StoreOptions store,
            long scrubIntervalNanos,
            List<String> unusedKeys) {
        public Storage {
            unusedKeys = List.copyOf(unusedKeys);
        }
    }
}
