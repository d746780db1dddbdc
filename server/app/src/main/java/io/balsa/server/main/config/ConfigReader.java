package io.balsa.server.main.config;

import static io.balsa.server.main.config.Settings.BOOTSTRAP;
import static io.balsa.server.main.config.Settings.CLIENT_LISTEN;
import static io.balsa.server.main.config.Settings.CLIENT_PORT;
import static io.balsa.server.main.config.Settings.CLUSTER_ID;
import static io.balsa.server.main.config.Settings.CLUSTER_NAME;
import static io.balsa.server.main.config.Settings.DATA_DIR;
import static io.balsa.server.main.config.Settings.DISCOVERY_SRV;
import static io.balsa.server.main.config.Settings.DISCOVERY_SRV_NAME;
import static io.balsa.server.main.config.Settings.ELECTION_TIMEOUT;
import static io.balsa.server.main.config.Settings.ELECTION_TIMEOUT_MAX;
import static io.balsa.server.main.config.Settings.EXPECTED_VOTERS;
import static io.balsa.server.main.config.Settings.HEARTBEAT;
import static io.balsa.server.main.config.Settings.HTTP_ENABLED;
import static io.balsa.server.main.config.Settings.INITIAL_MEMBERS;
import static io.balsa.server.main.config.Settings.JOIN;
import static io.balsa.server.main.config.Settings.JOIN_ADDRESSES;
import static io.balsa.server.main.config.Settings.NAME;
import static io.balsa.server.main.config.Settings.NODE_ID;
import static io.balsa.server.main.config.Settings.PEERS;
import static io.balsa.server.main.config.Settings.PEER_ADVERTISE;
import static io.balsa.server.main.config.Settings.PEER_LISTEN;
import static io.balsa.server.main.config.Settings.RESTORE_FROM;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ServerConfig.Cluster;
import io.balsa.server.main.config.ServerConfig.Discovery;
import io.balsa.server.main.config.ServerConfig.Node;
import io.balsa.server.main.config.ServerConfig.Peer;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Creates a [ServerConfig] from a TOML file and its [Overrides]: derives the defaults that depend
/// on other settings, and checks the settings against each other.
public final class ConfigReader {
    private static final String SOURCES =
            "cluster.initial_members, cluster.discovery_srv and cluster.join_addrs";

    private final Values values;

    private ConfigReader(TomlFile file, Overrides overrides) {
        values = new Values(file, overrides);
    }

    /// Reads `file`, or uses the defaults if it is null.
    ///
    /// @throws ConfigException listing all errors
    public static ServerConfig read(@Nullable Path file, Overrides overrides)
            throws ConfigException {
        return new ConfigReader(file == null ? TomlFile.NONE : TomlFile.read(file), overrides)
                .read();
    }

    /// Reads `text`.
    ///
    /// @param name its name in messages
    public static ServerConfig read(String name, String text, Overrides overrides)
            throws ConfigException {
        return new ConfigReader(TomlFile.parse(name, text), overrides).read();
    }

    /// The defaults, with overrides by key.
    public static ServerConfig withoutFile(Map<String, String> overrides) throws ConfigException {
        return read(null, Overrides.of(overrides));
    }

    private ServerConfig read() throws ConfigException {
        var node = node();
        applyClientPort();
        if (values.get(Settings.AS_ETCD) && !values.has(Settings.LOG_FORMAT)) {
            values.replace(Settings.LOG_FORMAT, "json", Settings.AS_ETCD);
        }
        checkTiming();
        var cluster = cluster(node);
        var security = new SecurityReader(values).read(node.dataDirectory());
        var listeners = Listener.all(values, security);

        var config = new ServerConfig(values, node, cluster, listeners, security);
        if (node.listen().port() != 0 && node.listen().equals(config.clientListen())) {
            values.reject(
                    CLIENT_LISTEN,
                    "http.listen_addr must differ from node.listen_addr: clients and peers"
                            + " use separate ports");
        }
        FeatureList.all().forEach(feature -> feature.complete(values, cluster.discovery() != null));
        if (config.restore() != null && values.get(JOIN_ADDRESSES).isEmpty()) {
            values.reject(
                    RESTORE_FROM,
                    "restore.from requires --join and --expect, by which a member without"
                            + " data finds out whether its cluster still exists. A single member"
                            + " lists its own address, and expects 1");
        }
        values.throwProblems();
        return config;
    }

    private Node node() {
        var id = values.get(NODE_ID);
        var name = values.get(NAME);
        values.derive(DATA_DIR, "./data/" + (name.isEmpty() ? "node_" + id : name));
        var listen = new Address("127.0.0.1", 0);
        try {
            listen = values.get(PEER_LISTEN).stream().map(ListenUrl::address).toList().getFirst();
        } catch (IllegalArgumentException _) {
            values.reject(
                    PEER_LISTEN,
                    "node.listen_addr: peers know each other as host:port, so a Unix"
                            + " socket needs such a name, as in unix://localhost:2380");
        }
        values.derive(PEER_ADVERTISE, listen.toString());
        var advertised = listen;
        try {
            var urls = values.get(PEER_ADVERTISE).stream().map(url -> url.orElse(false).toString());
            advertised = new PeerUrls(urls.toList()).address();
        } catch (IllegalArgumentException invalid) {
            values.reject(PEER_ADVERTISE, PEER_ADVERTISE + ": " + invalid.getMessage());
        }
        return new Node(MemberId.of(id), listen, advertised, values.get(DATA_DIR));
    }

    /// Two keys set the port. The source with the higher precedence wins.
    private void applyClientPort() {
        var port = values.find(CLIENT_PORT);
        var precedence = values.source(CLIENT_PORT).compareTo(values.source(CLIENT_LISTEN));
        if (port == null) {
            return;
        }
        var urls = values.get(CLIENT_LISTEN);
        var changed = urls.stream().map(url -> url.withPort(port)).toList();
        if (port == 0 && values.get(HTTP_ENABLED)) {
            values.reject(CLIENT_PORT, "HTTP port cannot be 0 when HTTP is enabled");
        } else if (precedence == 0 && !changed.equals(urls)) {
            values.reject(
                    CLIENT_PORT,
                    "http.port is %d, but http.listen_addr is %s: set only one of them"
                            .formatted(port, ListenUrl.join(urls)));
        } else if (precedence > 0) {
            values.replace(CLIENT_LISTEN, ListenUrl.join(changed), CLIENT_PORT);
        }
    }

    private void checkTiming() {
        var election = values.get(ELECTION_TIMEOUT);
        values.derive(ELECTION_TIMEOUT_MAX, 2 * election.toMillis());
        if (values.get(HEARTBEAT).compareTo(election) >= 0) {
            var isCloser = values.source(HEARTBEAT).compareTo(values.source(ELECTION_TIMEOUT)) >= 0;
            values.reject(
                    isCloser ? HEARTBEAT : ELECTION_TIMEOUT,
                    "heartbeat_interval_ms must be less than election_timeout_ms");
        } else if (values.get(ELECTION_TIMEOUT_MAX).compareTo(election) <= 0) {
            values.reject(
                    ELECTION_TIMEOUT_MAX,
                    "election_timeout_ms must be less than election_timeout_max_ms:"
                            + " without randomized timeouts, elections end in split votes");
        }
    }

    // ---- How the member finds its cluster ----

    private Cluster cluster(Node node) {
        var bootstraps = values.get(BOOTSTRAP);
        var joins = values.get(JOIN);
        var peers = values.get(PEERS);
        var id = values.find(CLUSTER_ID);
        var discovery = discovery(node.advertised());
        checkPeers(node, peers);
        var hasIds = values.has(NODE_ID) || !peers.isEmpty();
        var hasSource = discovery.sources() > 0;
        if (hasSource && (hasIds || bootstraps || id != null)) {
            values.reject(
                    NODE_ID,
                    SOURCES
                            + " determine the ids and who bootstraps: remove node.node_id,"
                            + " cluster.peers, cluster.id and cluster.bootstrap");
        } else if (joins && bootstraps) {
            values.reject(
                    JOIN,
                    "cluster.join and cluster.bootstrap are mutually exclusive: a member"
                            + " either bootstraps a cluster or joins one");
        } else if (joins && peers.isEmpty() && !hasSource) {
            values.reject(
                    JOIN,
                    "cluster.join requires members of the cluster: list them"
                            + " under [[cluster.peers]], or use --join instead");
        } else if (id != null && !joins) {
            values.reject(
                    CLUSTER_ID, "cluster.id applies only to a joining member: set cluster.join");
        }
        var isAssigned = hasSource || (values.has(NAME) && !hasIds);
        return new Cluster(
                values.get(CLUSTER_NAME),
                bootstraps,
                joins,
                peers,
                id,
                isAssigned ? discovery : null);
    }

    private Discovery discovery(Address own) {
        var addresses = values.get(JOIN_ADDRESSES);
        var discovery =
                new Discovery(
                        values.get(INITIAL_MEMBERS),
                        values.get(DISCOVERY_SRV),
                        values.get(DISCOVERY_SRV_NAME),
                        addresses,
                        Objects.requireNonNullElse(values.find(EXPECTED_VOTERS), 0));
        if (discovery.sources() > 1) {
            values.reject(DISCOVERY_SRV, "set only one of " + SOURCES);
        }
        if (!discovery.initialMembers().isEmpty() && !values.has(NAME)) {
            values.reject(INITIAL_MEMBERS, "cluster.initial_members requires node.name");
        }
        var isLocal = own.isLoopback() && addresses.stream().noneMatch(Address::isLoopback);
        if (!addresses.isEmpty() && (own.port() == 0 || own.isWildcard() || isLocal)) {
            values.reject(
                    JOIN_ADDRESSES,
                    ("the other members could not connect to this one at %s:"
                                    + " set node.listen_addr or node.advertise_addr")
                            .formatted(own));
        }
        return discovery;
    }

    private void checkPeers(Node self, List<Peer> peers) {
        var joins = values.get(JOIN);
        var ids = new HashSet<MemberId>();
        var addresses = new HashSet<Address>();
        for (var at = 0; at < peers.size(); at++) {
            var peer = peers.get(at);
            if (peer.id().equals(self.id())) {
                values.reject(PEERS, at, "cluster.peers must not include current node_id");
            }
            // A joining member may take over the address of an initial member.
            if (!joins && List.of(self.listen(), self.advertised()).contains(peer.address())) {
                values.reject(PEERS, at, "cluster.peers must not reuse current node listen_addr");
            }
            if (!ids.add(peer.id())) {
                values.reject(PEERS, at, "cluster.peers contains duplicate node_id: " + peer.id());
            }
            if (!addresses.add(peer.address())) {
                values.reject(
                        PEERS, at, "cluster.peers contains duplicate addr: " + peer.address());
            }
        }
        // With join addresses, the initial members are not listed.
        var expected = values.get(JOIN_ADDRESSES).isEmpty() ? values.find(EXPECTED_VOTERS) : null;
        var actual = joins ? peers.size() : peers.size() + 1;
        if (expected != null && expected != actual) {
            values.reject(
                    EXPECTED_VOTERS,
                    "cluster.expected_voters mismatch: expected=%d, actual=%d (%s)"
                            .formatted(expected, actual, joins ? "peers" : "self + peers"));
        }
        // The member's address is part of the cluster id.
        var own = self.advertised();
        if (!peers.isEmpty() && (own.port() == 0 || own.isWildcard())) {
            values.reject(
                    PEER_ADVERTISE,
                    "node.advertise_addr must be an address that peers can connect to: %s is not"
                            .formatted(own));
        }
    }
}
