package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.join.InitialCluster;
import io.balsa.server.kernel.lifecycle.Intent;
import io.balsa.server.kernel.lifecycle.Intent.Added;
import io.balsa.server.kernel.lifecycle.Intent.Initial;
import io.balsa.server.kernel.lifecycle.Intent.Joining;
import io.balsa.server.kernel.lifecycle.Intent.Unusable;
import io.balsa.server.kernel.lifecycle.Intent.Way;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.Peer;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;

/// Parses the ways to configure a cluster into an [Intent]. It decides nothing, and calls no other
/// member.
public final class IntentReader {
    private final ServerConfig configured;

    private List<PeerUrls> initialUrls = List.of();

    /// With the id, the address and the peers that a list of initial members gives it.
    private ServerConfig config;

    private final Way way;

    /// @param owner of the data directory; null if it is empty
    public IntentReader(ServerConfig configured, @Nullable Identity owner) {
        this.configured = configured;
        this.config = configured;
        this.way = wayOrWhyNot(owner);
    }

    /// The configuration of a member that is restored from a snapshot.
    public static ServerConfig asInitialMember(ServerConfig config) throws StartException {
        if (config.cluster().isJoining() || hasJoinAddresses(config)) {
            throw new StartException(
                    "a restored member is an initial member of a new cluster: remove cluster.join"
                            + " and cluster.join_addrs",
                    null);
        }
        var listing = listing(config);
        return listing == null ? config : listing.appliedTo(config);
    }

    public static boolean hasJoinAddresses(ServerConfig config) {
        var discovery = config.cluster().discovery();
        return discovery != null && !discovery.joinAddresses().isEmpty();
    }

    /// What the settings ask for.
    ///
    /// @param random for the id of a cluster that the member founds
    public Intent intent(RandomGenerator random) {
        var cluster = ClusterId.of(config);
        var restore = config.restore();
        return new Intent(
                config.advertised().name(),
                config.node().advertised(),
                config.cluster().discovery() == null ? config.node().id() : null,
                cluster,
                restore == null
                        ? Intent.newCluster(cluster, random)
                        : Intent.restoredCluster(
                                cluster, restore.from().url() + " " + restore.target(), random),
                way,
                config.get(Settings.FORCE_NEW),
                config.get(Settings.REPAIR_DATA),
                config.automation(),
                config.electionNanos());
    }

    /// The URLs that the list of initial members has for the one at `address`; empty if none.
    public List<String> peerUrlsAt(Address address) {
        return initialUrls.stream()
                .filter(urls -> urls.addresses().contains(address))
                .flatMap(urls -> urls.urls().stream())
                .toList();
    }

    /// The configuration to start with.
    ///
    /// @param initialMembers empty unless the member bootstraps their cluster
    public ServerConfig configOf(Identity identity, SortedMap<MemberId, Address> initialMembers) {
        var cluster = config.cluster();
        var bootstraps = !initialMembers.isEmpty();
        var peers =
                bootstraps && cluster.peers().isEmpty()
                        ? peers(initialMembers, identity.member())
                        : cluster.peers();
        return config.with(
                config.node().with(identity.member(), config.node().advertised()),
                cluster.with(
                        bootstraps,
                        !bootstraps && !(way instanceof Initial),
                        peers,
                        identity.cluster()));
    }

    private Way wayOrWhyNot(@Nullable Identity owner) {
        try {
            return way(owner);
        } catch (StartException invalid) {
            return new Unusable(String.valueOf(invalid.getMessage()));
        }
    }

    private Way way(@Nullable Identity owner) throws StartException {
        var cluster = configured.cluster();
        var discovery = cluster.discovery();
        if (discovery != null && !discovery.joinAddresses().isEmpty()) {
            if (discovery.expectedVoters() == 0) {
                var _ = others(discovery.joinAddresses(), List.of(config.node().advertised()));
            }
            return new Intent.Discovery(
                    discovery.joinAddresses(),
                    discovery.expectedVoters(),
                    config.get(Settings.PRIORITY),
                    adminToken(),
                    cluster.name().equals(Settings.CLUSTER_NAME.byDefault()),
                    config.restore() != null);
        }
        var listing = listing(configured);
        if (listing == null) {
            var peers = cluster.peers().stream().map(Peer::address).toList();
            return cluster.isJoining() ? new Joining(peers, cluster.id() != null) : initial();
        }
        initialUrls = List.copyOf(listing.cluster.members().values());
        if (listing.hasTls() && config.security().peers() == null) {
            throw new StartException(
                    "the initial cluster lists this member with https://, but it has no peer"
                            + " certificate: set --peer-cert-file and --peer-key-file, or peer_tls",
                    null);
        }
        var own = listing.own.addresses();
        if (cluster.isJoining()) {
            return new Added(others(listing.addresses(), own), own);
        }
        var listed = listing.appliedTo(configured);
        if (owner == null && !requireNonNull(discovery).initialMembers().isEmpty()) {
            AdvertisedUrlCheck.check(configured, listing.own);
        } else if (owner != null && !describes(listed, owner)) {
            return new Added(others(listing.addresses(), own), own);
        }
        config = listed;
        return initial();
    }

    /// Whether the directory is that of this initial member. A sole one has a random cluster id.
    private static boolean describes(ServerConfig listed, Identity owner) {
        return owner.member().equals(listed.node().id())
                && (listed.cluster().peers().isEmpty() || owner.cluster() == ClusterId.of(listed));
    }

    private Initial initial() {
        var members = new TreeMap<>(Map.of(config.node().id(), config.node().advertised()));
        config.cluster().peers().forEach(peer -> members.put(peer.id(), peer.address()));
        return new Initial(config.node().id(), members, config.cluster().bootstrap());
    }

    private static List<Address> others(List<Address> listed, List<Address> own)
            throws StartException {
        var others = listed.stream().filter(address -> !own.contains(address)).toList();
        if (others.isEmpty()) {
            throw new StartException(
                    "cannot join the cluster: the data directory is empty, and no other member is"
                            + " listed. List a running member or, to create a new cluster, do not"
                            + " start as a member of an existing one",
                    null);
        }
        return others;
    }

    /// The token is not sent where it is of no use, or where only the client port is encrypted.
    private String adminToken() throws StartException {
        var security = config.security();
        var file = security.adminToken();
        if (file == null || config.authenticatesPeers() || security.clients() != null) {
            return "";
        }
        try {
            return file.read();
        } catch (TokenFile.UnusableException unusable) {
            throw new StartException(
                    "cannot load the admin token: " + unusable.getMessage(), unusable);
        }
    }

    private static List<Peer> peers(SortedMap<MemberId, Address> members, MemberId self) {
        return members.entrySet().stream()
                .filter(member -> !member.getKey().equals(self))
                .map(member -> new Peer(member.getKey(), member.getValue(), null))
                .toList();
    }

    /// The listed members, and which of them this one is.
    private record Listing(InitialCluster cluster, String name, PeerUrls own) {
        List<Address> addresses() {
            return cluster.members().values().stream()
                    .flatMap(urls -> urls.addresses().stream())
                    .toList();
        }

        boolean hasTls() {
            return own.urls().stream().anyMatch(PeerUrls::isTls);
        }

        ServerConfig appliedTo(ServerConfig config) {
            var self = cluster.idOf(name);
            return config.with(
                    config.node().with(self, own.address()),
                    config.cluster()
                            .with(
                                    self.value() == 1,
                                    false,
                                    peers(cluster.addresses(), self),
                                    null));
        }
    }

    /// Null if no list is configured.
    private static @Nullable Listing listing(ServerConfig config) throws StartException {
        var discovery = config.cluster().discovery();
        if (discovery == null) {
            return null;
        }
        try {
            if (!discovery.srvDomain().isEmpty()) {
                return fromDns(
                        config,
                        SrvRecords.ofSystem().members(discovery.srvDomain(), discovery.srvName()));
            }
            return discovery.initialMembers().isEmpty()
                    ? null
                    : fromList(config, InitialCluster.parse(discovery.initialMembers()));
        } catch (IOException | IllegalArgumentException failure) {
            throw new StartException(
                    "cannot determine the initial cluster: " + failure.getMessage(), failure);
        }
    }

    private static Listing fromList(ServerConfig config, InitialCluster cluster) {
        var own = cluster.members().get(config.name());
        if (own == null) {
            throw new IllegalArgumentException(
                    "it lists %s, but not this member, %s: correct the list or the name"
                            .formatted(cluster.members().keySet(), config.name()));
        }
        return new Listing(cluster, config.name(), own);
    }

    /// A record may name the host of which this member advertises the IP address.
    private static Listing fromDns(ServerConfig config, InitialCluster cluster) {
        var urls = config.advertised().peerUrls();
        var own =
                urls.isEmpty()
                        ? List.of(config.node().advertised())
                        : new PeerUrls(urls).addresses();
        var resolved = own.stream().map(Address::socketAddress).toList();
        for (var member : cluster.members().entrySet()) {
            if (resolved.contains(member.getValue().address().socketAddress())) {
                return new Listing(cluster, member.getKey(), member.getValue());
            }
        }
        throw new IllegalArgumentException(
                "the SRV records list %s, but not this member's peer address, %s"
                        .formatted(cluster.members().keySet(), config.node().advertised()));
    }

    /// Checks that a member's entry in the initial cluster has the URLs that it advertises.
    /// Otherwise two hosts that were given the same name would become the same member.
    ///
    /// As in etcd, names are resolved if the URLs differ. etcd waits for a name that does not
    /// resolve yet; here it matches any host.
    static final class AdvertisedUrlCheck {
        private static final List<String> DEFAULT_URLS = List.of("http://localhost:2380");

        private AdvertisedUrlCheck() {}

        static void check(ServerConfig config, PeerUrls entry) throws StartException {
            var urls = config.advertised().peerUrls();
            if (urls.isEmpty()) {
                return;
            }
            var listed = entry.addresses();
            var own = new PeerUrls(urls).addresses();
            if (containsAll(own, listed) && containsAll(listed, own)) {
                return;
            }
            // On a wildcard address, etcd replaces its default with an address of the machine.
            if (urls.equals(DEFAULT_URLS)
                    && listensEverywhere(config)
                    && listed.stream().allMatch(AdvertisedUrlCheck::mayBeLocal)) {
                return;
            }
            throw new StartException(
                    ("the initial cluster lists this member, %s, at %s, but it advertises"
                                    + " %s: correct the name, the list, or"
                                    + " --initial-advertise-peer-urls (node.advertise_addr)")
                            .formatted(config.name(), entry.urls(), urls),
                    null);
        }

        private static boolean listensEverywhere(ServerConfig config) {
            return config.listenUrls(Purpose.PEERS).stream()
                    .anyMatch(url -> url.address().isWildcard());
        }

        private static boolean containsAll(List<Address> all, List<Address> wanted) {
            return wanted.stream()
                    .allMatch(one ->
                            all.contains(one)
                                    || all.stream().anyMatch(other -> mayMatch(one, other)));
        }

        private static boolean mayMatch(Address one, Address other) {
            try {
                return one.port() == other.port()
                        && !Collections.disjoint(resolve(one), resolve(other));
            } catch (UnknownHostException _) {
                return true;
            }
        }

        private static boolean mayBeLocal(Address address) {
            try {
                for (var ip : resolve(address)) {
                    if (ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null) {
                        return true;
                    }
                }
                return false;
            } catch (IOException _) {
                return true;
            }
        }

        private static List<InetAddress> resolve(Address address) throws UnknownHostException {
            return List.of(InetAddress.getAllByName(address.host()));
        }
    }

    /// Reads the members of a cluster from the DNS SRV records that etcd defines.
    ///
    /// @param server the DNS server, as in `dns://10.0.0.53`; `dns:` for those of the system
    record SrvRecords(String server) {
        /// The system property is the JDK's own way to choose another server.
        static SrvRecords ofSystem() {
            return new SrvRecords(System.getProperty(Context.PROVIDER_URL, "dns:"));
        }

        /// The members, each named by its address, because the records have no names.
        ///
        /// A failed query is an error, even if the other one has succeeded: initial members that
        /// saw different lists would never agree on their cluster.
        ///
        /// @param suffix distinguishes clusters in one domain; empty for none
        /// @throws IOException if there are no records
        InitialCluster members(String domain, String suffix) throws IOException {
            var rest = (suffix.isEmpty() ? "" : "-" + suffix) + "._tcp." + domain;
            var members = new TreeMap<String, PeerUrls>();
            for (var target : targets("_etcd-server" + rest)) {
                members.put(target, new PeerUrls(List.of("http://" + target)));
            }
            for (var target : targets("_etcd-server-ssl" + rest)) {
                members.put(target, new PeerUrls(List.of("https://" + target)));
            }
            if (members.isEmpty()) {
                throw new IOException(
                        "the DNS has no SRV records for _etcd-server-ssl%s or _etcd-server%s"
                                .formatted(rest, rest));
            }
            return new InitialCluster(members);
        }

        /// As `host:port`.
        @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // DNS records are text, never Java objects.
        private List<String> targets(String name) throws IOException {
            var environment = new Hashtable<String, String>();
            environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
            environment.put(Context.PROVIDER_URL, server);
            environment.put("com.sun.jndi.dns.timeout.retries", "2");
            try {
                var dns = new InitialDirContext(environment);
                try {
                    var records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
                    return records == null
                            ? List.of()
                            : targets(Collections.list(records.getAll()));
                } finally {
                    dns.close();
                }
            } catch (NameNotFoundException _) {
                return List.of();
            } catch (NamingException failure) {
                throw new IOException(
                        "cannot query the DNS for %s: %s".formatted(name, failure.getMessage()),
                        failure);
            }
        }

        /// A record reads `priority weight port target.`.
        private static List<String> targets(List<?> records) {
            var targets = new ArrayList<String>();
            for (var record : records) {
                var fields = record.toString().toLowerCase(Locale.ROOT).split(" ", -1);
                targets.add(fields[3].replaceFirst("\\.$", "") + ":" + fields[2]);
            }
            return targets;
        }
    }
}
