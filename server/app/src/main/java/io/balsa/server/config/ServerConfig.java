package io.balsa.server.config;

import io.balsa.kv.store.model.KvLimits;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.RaftOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.server.console.ConsoleMode;
import io.balsa.server.net.ClientPortLimits;
import io.balsa.server.service.auth.TokenFile;
import io.balsa.server.service.backup.ScheduledBackups.Schedule;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.watch.WatchLimits;
import io.balsa.server.telemetry.tracing.TracingOptions;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The checked configuration of a member.
///
/// @param backups when to save backups; null for never
public record ServerConfig(
        Node node,
        Http http,
        ConsoleMode console,
        Raft raft,
        Cluster cluster,
        SnapshotOptions snapshots,
        Retention history,
        @Nullable Schedule backups,
        Limits limits,
        Logging logging,
        Metrics metrics,
        Security security,
        TracingOptions tracing,
        Storage storage) {

    /// Heartbeats and election timeouts.
    public Timing timing() {
        return raft.timing;
    }

    /// The address for clients: where the member listens for them. If that is every address of the
    /// machine, the host name for other members.
    ///
    /// @param port the actual port, if it was chosen automatically
    public Address clientAddress(int port) {
        var host = http.listen.isWildcard() ? node.advertised.host() : http.listen.host();
        return new Address(host, port);
    }

    /// The member itself.
    ///
    /// @param listen where it listens for other members
    /// @param advertised its address for other members
    /// @param dataDirectory the directory for all its data, which belongs to this member alone
    public record Node(MemberId id, Address listen, Address advertised, Path dataDirectory) {}

    /// The client port.
    ///
    /// @param enabled serve HTTP/1.1 beside gRPC
    /// @param corsOrigins the sites whose web pages may use it; `*` for all
    /// @param additional further addresses at which it listens, with the port of `listen`
    /// @param allowedHosts further host names under which plaintext HTTP is served
    public record Http(
            boolean enabled,
            Address listen,
            Set<String> corsOrigins,
            List<Address> additional,
            Set<String> allowedHosts) {
        /// All addresses at which it listens.
        public List<Address> addresses() {
            return Stream.concat(Stream.of(listen), additional.stream()).toList();
        }

        /// The same, resolved. Two names of one address count once.
        public List<InetSocketAddress> socketAddresses() {
            return addresses().stream().map(Address::socketAddress).distinct().toList();
        }
    }

    /// Settings of the protocol.
    ///
    /// @param limits limits of a leader
    /// @param options options where the protocol leaves a choice
    /// @param segmentBytes the size of a file of the log
    /// @param repairsData replace damaged files, with the data of the other members
    /// @param checksContracts check log, snapshots and state machine at run time
    public record Raft(
            Timing timing,
            io.balsa.raft.core.Limits limits,
            RaftOptions options,
            int segmentBytes,
            PeerProtocol peerProtocol,
            LeadershipTransfer leadershipTransfer,
            boolean repairsData,
            boolean checksContracts) {}

    /// The protocol between members, the same on all of them.
    public enum PeerProtocol {
        GRPC,
        HTTP,
        TCP
    }

    /// What a leader does before it shuts down.
    ///
    /// @param handsOver transfer leadership first
    /// @param patienceNanos how long to wait for that; then it shuts down in any case
    public record LeadershipTransfer(boolean handsOver, long patienceNanos) {}

    /// The cluster to which the member belongs.
    ///
    /// @param name members of clusters with different names refuse each other
    /// @param bootstrap create the cluster, if the data directory is empty
    /// @param isJoining join an existing cluster
    /// @param peers the other first members; with an `id`, any members
    /// @param id of the cluster to join; null if it follows from the first members
    public record Cluster(
            String name,
            boolean bootstrap,
            boolean isJoining,
            List<Peer> peers,
            @Nullable Long id) {
        public Cluster {
            peers = List.copyOf(peers);
        }
    }

    /// Another member.
    ///
    /// @param address its address for other members
    /// @param clientAddress its address for clients, if known
    public record Peer(MemberId id, Address address, @Nullable Address clientAddress) {}

    /// Limits for clients, and for queues inside the member.
    ///
    /// @param requests the largest requests
    /// @param port limits of the client port, whose largest message follows from `requests`
    /// @param watches limits of watches of keys
    /// @param store the most that the store may hold
    /// @param member limits of the member's queues, whose largest command follows from `requests`
    public record Limits(
            KvLimits requests,
            ClientPortLimits port,
            WatchLimits watches,
            StoreLimits store,
            NodeLimits member) {}

    /// The most that the store may hold. Those of the leader count.
    ///
    /// @param bytesMax all keys and values, with some memory for each
    /// @param leasesMax the largest number of leases
    public record StoreLimits(long bytesMax, int leasesMax) {}

    /// What to log, and in which format.
    public record Logging(Level level, Format format, Audit audit) {}

    /// Which requests of clients are logged.
    public enum Audit {
        OFF,
        /// Changes, logins and everything that was refused.
        CHANGES,
        /// Reads as well.
        ALL
    }

    /// The least important lines that are logged.
    public enum Level {
        TRACE,
        DEBUG,
        INFO,
        WARN,
        ERROR
    }

    /// The format of log lines: text for people, or one JSON object for programs.
    public enum Format {
        TEXT,
        JSON
    }

    /// Where to serve metrics.
    ///
    /// @param enabled on the client port
    /// @param listen another port for them; null for none
    public record Metrics(boolean enabled, @Nullable Address listen) {
        /// The address of the separate metrics port; null if there is none.
        ///
        /// @param clients the address of the client port
        public @Nullable Address ownPort(Address clients) {
            return enabled && !clients.equals(listen) ? listen : null;
        }
    }

    /// How connections are protected.
    ///
    /// @param clients TLS on the client port; null for none
    /// @param peers mutual TLS between members; null for none
    /// @param secret the secret that members share; null for none
    public record Security(
            @Nullable ClientTls clients,
            @Nullable TlsFiles peers,
            @Nullable SharedSecret secret,
            Admin admin) {}

    /// TLS on the client port.
    ///
    /// @param demandsCertificate refuse clients without a trusted certificate
    /// @param commonNameIsUser the common name of a client's certificate authenticates that user
    public record ClientTls(TlsFiles files, boolean demandsCertificate, boolean commonNameIsUser) {}

    /// Which clients may change the cluster. If neither is set, every client may.
    ///
    /// @param token the file with the admin token
    /// @param admitsCertificates a client certificate is enough
    public record Admin(@Nullable TokenFile token, boolean admitsCertificates) {}

    /// What keeps the log on disk.
    public enum LogKind {
        SEGMENTED,
        ROCKSDB
    }

    /// What keeps the latest pairs of the store.
    public enum Engine {
        MEMORY,
        ROCKSDB
    }

    /// How data is stored. The other settings are for a storage engine with data on disk. There is
    /// none yet, so they have no effect.
    ///
    /// @param compresses does it compress?
    /// @param flushNanos between two flushes
    /// @param idleKeys the keys that were set all the same
    public record Storage(
            LogKind log,
            Engine engine,
            boolean compresses,
            long flushNanos,
            List<String> idleKeys) {
        public Storage {
            idleKeys = List.copyOf(idleKeys);
        }
    }
}
