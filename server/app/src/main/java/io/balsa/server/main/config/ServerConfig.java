package io.balsa.server.main.config;

import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.managed.PeerPorts;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.SharedSecret;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.auth.UserTokens.TokenSettings;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.runtime.memory.HeapPart;
import io.balsa.server.kernel.space.CompactionPolicy.Retention;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;
import io.balsa.server.setting.SettingValues;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The validated configuration of a member. Immutable.
///
/// @param listeners all sockets to listen on; at least one for peers, and one for clients
public record ServerConfig(
        Values values, Node node, Cluster cluster, List<Listener> listeners, Security security)
        implements SettingValues {
    /// Bounds how long a shutdown can take.
    private static final Duration TRANSFER_MAX = Duration.ofSeconds(20);

    @Override
    public <T> @Nullable T find(Setting<T> setting) {
        return values.find(setting);
    }

    /// The value as an option would give it, in lower case.
    public String text(Setting<?> setting) {
        return values.effective(setting).value().replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /// The value and the source of each setting.
    public List<Values.Effective> effective() {
        return values.effective();
    }

    /// A copy for a member whose id and cluster have been determined.
    public ServerConfig with(Node identified, Cluster found) {
        return new ServerConfig(values, identified, found, listeners, security);
    }

    /// A copy with the values of `changed`. Its ports and their TLS need a restart, and stay.
    public ServerConfig reloaded(ServerConfig changed) {
        return new ServerConfig(changed.values, node, cluster, listeners, security);
    }

    // ---- Names and addresses ----

    /// What the member tells the cluster about itself; empty parts have defaults.
    public MemberAttributes advertised() {
        var peerUrls =
                get(Settings.PEER_ADVERTISE).stream()
                        .filter(url -> url.scheme() != ListenUrl.Scheme.NONE)
                        .map(ListenUrl::toString);
        return new MemberAttributes(
                get(Settings.NAME), get(Settings.CLIENT_ADVERTISE), peerUrls.toList());
    }

    /// The first TCP address for clients. Its port is 0 if there are only Unix sockets.
    public Address clientListen() {
        return tcpAddresses(get(Settings.CLIENT_LISTEN).stream())
                .findFirst()
                .orElse(new Address("127.0.0.1", 0));
    }

    private static Stream<Address> tcpAddresses(Stream<ListenUrl> urls) {
        return urls.filter(url -> !url.isUnix()).map(ListenUrl::address);
    }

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

    /// The member's name.
    public String name() {
        return get(Settings.NAME).isEmpty() ? "member-" + node.id : get(Settings.NAME);
    }

    /// The advertised client address: that of the first advertised URL, or else the listen address
    /// or, if that is a wildcard, the host of the advertised peer address.
    ///
    /// @param port the bound port, which may be ephemeral
    public Address clientAddress(int port) {
        var host = clientListen().isWildcard() ? node.advertised.host() : clientListen().host();
        return tcpAddresses(get(Settings.CLIENT_ADVERTISE).stream().map(ListenUrl::parse))
                .filter(address -> address.port() != 0 && !address.isWildcard())
                .findFirst()
                .orElse(new Address(host, port));
    }

    // ---- The options of the member's parts ----

    public long electionNanos() {
        return nanos(Settings.ELECTION_TIMEOUT);
    }

    static long heapBytes(HeapPart part) {
        return part.bytes(Runtime.getRuntime().maxMemory());
    }

    public StoreOptions storeOptions() {
        var usual = Math.min(StoreOptions.DEFAULT.cacheBytes(), heapBytes(HeapPart.CACHE));
        return StoreOptions.DEFAULT
                .withCacheBytes(requireNonNullElse(find(Settings.CACHE_BYTES), usual))
                .withFileBytes(get(Settings.FILE_BYTES));
    }

    /// The limits of the client port, without those on the size of messages.
    public ClientPortLimits portLimits() {
        var defaults = ClientPortLimits.defaults();
        var timeouts =
                new ClientPortLimits.Timeouts(
                        defaults.timeouts().handshakeTimeoutNanos(),
                        nanos(Settings.REQUEST_TIMEOUT),
                        nanos(Settings.RESPONSE_TIMEOUT),
                        defaults.timeouts().drainTimeoutNanos());
        return new ClientPortLimits(
                requireNonNullElse(
                        find(Settings.CONNECTIONS_MAX),
                        ClientPortLimits.affordableConnections(security.clients != null)),
                get(Settings.CALLS_MAX),
                get(Settings.HTTP_HEAD_BYTES_MAX),
                defaults.httpBodyBytesMax(),
                defaults.grpcMessageBytesMax(),
                timeouts,
                new ClientPortLimits.KeepAlive(
                        nanos(Settings.KEEPALIVE_INTERVAL), nanos(Settings.KEEPALIVE_TIMEOUT)));
    }

    private Retention retention() {
        var age = find(Settings.HISTORY_TIME);
        var count = find(Settings.HISTORY_REVISIONS);
        var nanos = age == null ? Long.MAX_VALUE : age.toNanos();
        var revisions = requireNonNullElse(count, Long.MAX_VALUE);
        if (get(Settings.AS_ETCD)) {
            return Retention.asInEtcd(nanos, revisions);
        }
        return age == null && count == null
                ? Retention.withinQuota()
                : Retention.of(nanos, revisions);
    }

    /// What the member's services are told.
    public MemberSettings member() {
        var indexBytes = get(Settings.INDEX_BYTES_MAX);
        var tls = security.clients;
        // A transfer takes a few round trips, and the core gives up after an election timeout.
        var transferNanos = Math.min(nanos(Settings.ELECTION_TIMEOUT_MAX), TRANSFER_MAX.toNanos());
        return new MemberSettings(
                new KvLimits(
                        get(Settings.REQUEST_BYTES_MAX),
                        get(Settings.TXN_OPERATIONS_MAX),
                        new WorkLimits(get(Settings.TXN_KEYS_MAX))),
                new WatchLimits(get(Settings.WATCHES_MAX), nanos(Settings.WATCH_PROGRESS_INTERVAL)),
                retention(),
                new Quota(
                        get(Settings.STORE_BYTES_MAX),
                        indexBytes > 0 ? indexBytes : heapBytes(HeapPart.STATE)),
                nanos(Settings.SCRUB_INTERVAL),
                new MemberSettings.Access(
                        security.tokens,
                        security.rootPassword,
                        security.bcryptCost,
                        get(Settings.ADMIN_CERT_AUTH),
                        tls == null || get(Settings.COMMON_NAME_IS_USER),
                        tls != null && tls.demandsCertificate,
                        authenticatesPeers(),
                        get(Settings.SELF_JOIN),
                        cluster.isJoining,
                        PeerPorts.RECONNECT_DELAY_MAX.toNanos()),
                get(Settings.TRANSFER_ON_SHUTDOWN) ? transferNanos : 0);
    }

    /// What the features do to the membership without an operator.
    public Automation automation() {
        return FeatureList.automation(this);
    }

    /// What an empty member restores; null for nothing.
    public @Nullable Restore restore() {
        var location =
                new BackupLocation(get(Settings.RESTORE_FROM), find(Settings.RESTORE_KEY_FILE));
        return location.url().isEmpty() ? null : new Restore(location, get(Settings.RESTORE_TO));
    }

    private long nanos(Setting<Duration> setting) {
        return get(setting).toNanos();
    }

    // ---- Parts ----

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

    /// The peer protocol. All members must use the same one.
    public enum PeerProtocol {
        GRPC,
        HTTP,
        TCP
    }

    /// The cluster that the member belongs to.
    ///
    /// @param name members of clusters with different names reject each other
    /// @param bootstrap whether to create the cluster if the data directory is empty
    /// @param isJoining whether to join an existing cluster
    /// @param peers the other initial members; for a joining member, any members
    /// @param id null to derive it from the initial members, or to get it from the peers
    /// @param discovery how the member gets its id; null if the configuration has it
    public record Cluster(
            String name,
            boolean bootstrap,
            boolean isJoining,
            List<Peer> peers,
            @Nullable Long id,
            @Nullable Discovery discovery) {
        public Cluster {
            peers = List.copyOf(peers);
        }

        /// A copy for a member whose place in a cluster has been determined.
        ///
        /// @param found null to derive it from the initial members
        public Cluster with(
                boolean bootstraps, boolean joins, List<Peer> others, @Nullable Long found) {
            return new Cluster(name, bootstraps, joins, others, found, discovery);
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
    public record Peer(MemberId id, Address address, @Nullable Address clientAddress) {
        /// Tables, or items such as `2=127.0.0.1:22380`.
        static final SettingType<List<Peer>> LIST =
                SettingType.listOf(
                        new SettingType<>(SettingType.Kind.TEXT, Long.MAX_VALUE, Peer::ofLiteral));

        private static Peer ofLiteral(Object literal) {
            if (literal instanceof String item && item.matches("-?\\d{1,18} *=.*")) {
                var sides = item.split("=", 2);
                return ofLiteral(
                        Map.of(
                                "node_id",
                                Long.valueOf(sides[0].strip()),
                                "addr",
                                sides[1].strip()));
            }
            if (!(literal instanceof Map<?, ?> table)
                    || !Set.of("node_id", "addr", "client_addr").containsAll(table.keySet())) {
                throw new SettingType.Invalid(
                        "tables with node_id, addr and client_addr, or id=host:port, as"
                                + " in 2=127.0.0.1:22380",
                        literal);
            }
            var client = table.get("client_addr");
            return new Peer(
                    MemberId.of(
                            field(
                                    "node_id",
                                    SettingType.number(1, Long.MAX_VALUE),
                                    requireNonNullElse(table.get("node_id"), 0L))),
                    field("addr", SettingType.ADDRESS, requireNonNullElse(table.get("addr"), "")),
                    client == null ? null : field("client_addr", SettingType.ADDRESS, client));
        }

        private static <T> T field(String name, SettingType<T> type, Object literal) {
            try {
                return type.parser().apply(literal);
            } catch (SettingType.Invalid invalid) {
                throw new SettingType.Invalid("." + name + " " + invalid.getMessage());
            }
        }
    }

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

    /// How connections are protected.
    ///
    /// @param clients TLS on the client port; null for none
    /// @param peers TLS between members; null for none
    /// @param secret the secret that members share; null for none
    /// @param adminToken the file with the admin token; null for none
    /// @param rootPassword enables authentication, with this password for `root`
    public record Security(
            @Nullable ClientTls clients,
            @Nullable TlsFiles peers,
            @Nullable SharedSecret secret,
            @Nullable TokenFile adminToken,
            RootPassword.@Nullable Secret rootPassword,
            int bcryptCost,
            TokenSettings tokens) {
        /// Whether a member that connects with TLS must present a trusted certificate.
        public boolean hasMutualPeerTls() {
            return peers != null && peers.policy().verification().isMutual();
        }
    }

    /// TLS on the client port.
    ///
    /// @param demandsCertificate whether to reject clients without a trusted certificate
    /// @param autoValidity the validity of a certificate that the member generates; null if the
    ///   operator provides it
    public record ClientTls(
            TlsFiles files, boolean demandsCertificate, @Nullable Duration autoValidity) {}

    /// The Raft log implementation.
    public enum LogKind {
        SEGMENTED,
        ROCKSDB
    }
}
