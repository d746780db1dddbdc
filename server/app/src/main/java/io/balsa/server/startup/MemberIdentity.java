package io.balsa.server.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.transport.Identity;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Discovery;
import io.balsa.server.config.ServerConfig.Peer;
import io.balsa.server.process.TokenFile;
import io.balsa.server.service.join.Applicant;
import io.balsa.server.service.join.ClusterDiscovery;
import io.balsa.server.service.join.InitialCluster;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.PeerUrls;
import io.balsa.server.startup.directory.ObsoleteData;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/// Completes a configuration with the member's id and its cluster's, before anything is opened.
///
/// A data directory knows both, whatever the discovery settings say now. A member without one is
/// either an initial member, which derives them from the list that all of those share, or gets them
/// from a running member. They are stored when the directory is opened; a crash before that repeats
/// the procedure, with the same result.
public final class MemberIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(MemberIdentity.class);

    private final ServerConfig config;
    private final Discovery discovery;

    private MemberIdentity(ServerConfig config, Discovery discovery) {
        this.config = config;
        this.discovery = discovery;
    }

    /// What a member does once its join addresses have shown that it is to found the cluster.
    @FunctionalInterface
    public interface Bootstrap {
        /// Returns the configuration to start with.
        ServerConfig run(ClusterDiscovery.Result founding) throws StartException;
    }

    /// The configuration to start with. May call other members, and block until they respond.
    public static ServerConfig resolve(ServerConfig config) throws StartException {
        return resolve(config, founding -> discovered(config, founding));
    }

    /// Like [#resolve(ServerConfig)], with another way to found a cluster at join addresses.
    public static ServerConfig resolve(ServerConfig config, Bootstrap bootstrap)
            throws StartException {
        var owner = owner(config);
        var discovery = config.cluster().discovery();
        if (discovery == null) {
            return owner.isEmpty() ? withClusterOfPeers(config) : config;
        }
        var identity = new MemberIdentity(config, discovery);
        return owner.isPresent() ? identity.restarted(owner.get()) : identity.firstStart(bootstrap);
    }

    /// The configuration of a member that is restored from a snapshot. Calls no other member.
    public static ServerConfig asInitialMember(ServerConfig config) throws StartException {
        var discovery = config.cluster().discovery();
        if (config.cluster().isJoining()
                || (discovery != null && !discovery.joinAddresses().isEmpty())) {
            throw new StartException(
                    "a restored member is an initial member of a new cluster: remove cluster.join"
                            + " and cluster.join_addrs",
                    null);
        }
        if (discovery == null) {
            return config;
        }
        var identity = new MemberIdentity(config, discovery);
        return identity.initial(identity.listing());
    }

    /// The configuration of a member with join addresses that has just got its identity.
    public static ServerConfig discovered(ServerConfig config, ClusterDiscovery.Result result) {
        var identity = result.identity();
        if (result.initialMembers().isEmpty()) {
            return restarted(config, identity);
        }
        var node = config.node().with(identity.member(), config.node().advertised());
        var peers = peers(result.initialMembers(), identity.member());
        return config.with(node, config.cluster().initial(true, peers).withId(identity.cluster()));
    }

    /// The configuration of a member with join addresses whose data directory has this identity.
    public static ServerConfig restarted(ServerConfig config, Identity identity) {
        var discovery = requireNonNull(config.cluster().discovery());
        return new MemberIdentity(config, discovery)
                .existing(
                        identity, discovery.expectedVoters() != 1 || identity.member().value() > 1);
    }

    private static Optional<DataDirectory.Owner> owner(ServerConfig config) throws StartException {
        try {
            ObsoleteData.finishDiscarding(config.node().dataDirectory());
            return DataDirectory.ownerOf(config.node().dataDirectory());
        } catch (IOException failure) {
            throw StartExceptions.data(config.node().dataDirectory(), failure);
        }
    }

    /// A joining member with an explicit id may list any members. If none is running yet, the
    /// cluster's id is derived from the list, which must then name the initial members.
    private static ServerConfig withClusterOfPeers(ServerConfig config) throws StartException {
        var cluster = config.cluster();
        if (!cluster.isJoining() || cluster.id() != null) {
            return config;
        }
        var peers = cluster.peers().stream().map(Peer::address).toList();
        return PeerCalls.await(config, peers, join -> join.cluster())
                .filter(found -> ClusterId.haveSameName(found, ClusterId.of(config)))
                .map(found -> config.with(config.node(), cluster.existing(found, true)))
                .orElse(config);
    }

    /// An initial member may have stopped before its cluster was bootstrapped, so it keeps that
    /// role as long as the settings still describe its directory.
    private ServerConfig restarted(DataDirectory.Owner owner) {
        var identity = new Identity(owner.cluster(), owner.member());
        if (!discovery.joinAddresses().isEmpty()) {
            return restarted(config, identity);
        }
        if (config.cluster().isJoining()) {
            return existing(identity, true);
        }
        try {
            var initial = initial(listing());
            if (foundsAlone(initial)
                    && ClusterId.haveSameName(owner.cluster(), ClusterId.of(initial))) {
                initial = withCluster(initial, owner.cluster());
            }
            return identityOf(initial).equals(identity)
                    ? initial
                    : existing(identity, !initial.cluster().peers().isEmpty());
        } catch (StartException ignored) {
            LOG.debug("ignoring the discovery settings: {}", ignored.getMessage());
            return existing(identity, false);
        }
    }

    private ServerConfig firstStart(Bootstrap bootstrap) throws StartException {
        var applicant = applicant(config);
        if (applicant != null) {
            if (applicant.expectedVoters() == 0) {
                var _ = others(applicant.joinAddresses(), applicant.address()::equals);
            }
            Preflight.checkBeforeJoining(config);
            var result = PeerCalls.discover(config, applicant);
            return result.initialMembers().isEmpty()
                    ? restarted(config, result.identity())
                    : bootstrap.run(result);
        }
        var listing = listing();
        if (listing != null && listing.hasTls() && config.security().peers() == null) {
            throw new StartException(
                    "the initial cluster has https:// URLs, but this member has no peer"
                            + " certificate: set --peer-cert-file and --peer-key-file, or peer_tls",
                    null);
        }
        if (listing != null && config.cluster().isJoining()) {
            var peers = others(listing.addresses(), listing::isOwn);
            return joined(PeerCalls.await(config, peers, join -> join.asAdded(listing::isOwn)));
        }
        if (listing != null && !discovery.initialMembers().isEmpty()) {
            AdvertisedUrlCheck.check(config, listing.own);
        }
        var initial = initial(listing);
        var peers = initial.cluster().peers().stream().map(Peer::address).toList();
        if (!peers.isEmpty()) {
            PeerCalls.await(config, peers, join -> join.checkIsNew(identityOf(initial)));
        }
        return foundsAlone(initial)
                ? withCluster(initial, ClusterId.unique(ClusterId.of(initial)))
                : initial;
    }

    private static boolean foundsAlone(ServerConfig initial) {
        var cluster = initial.cluster();
        return cluster.bootstrap() && cluster.peers().isEmpty() && cluster.id() == null;
    }

    private static ServerConfig withCluster(ServerConfig config, long id) {
        return config.with(config.node(), config.cluster().withId(id));
    }

    private static List<Address> others(List<Address> listed, Predicate<Address> isOwn)
            throws StartException {
        var others = listed.stream().filter(isOwn.negate()).toList();
        if (others.isEmpty()) {
            throw new StartException(
                    "cannot join the cluster: the data directory is empty, and no other member is"
                            + " listed. List a running member or, to create a new cluster, do not"
                            + " start as a member of an existing one",
                    null);
        }
        return others;
    }

    /// Null if the member has no join addresses.
    static @Nullable Applicant applicant(ServerConfig config) throws StartException {
        return config.applicant("") == null ? null : config.applicant(adminToken(config));
    }

    /// The token is not sent where it is of no use, or where only the client port is encrypted.
    private static String adminToken(ServerConfig config) throws StartException {
        var security = config.security();
        var file = security.admin().token();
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

    private ServerConfig joined(Identity identity) {
        LOG.info("joining as {}", identity);
        return existing(identity, true);
    }

    private ServerConfig existing(Identity identity, boolean hasPeers) {
        return config.with(
                config.node().with(identity.member(), config.node().advertised()),
                config.cluster().existing(identity.cluster(), hasPeers));
    }

    /// @param listing null for a member that is alone
    private ServerConfig initial(@Nullable Listing listing) {
        if (listing == null) {
            return config;
        }
        var self = listing.cluster.idOf(listing.name);
        var peers = peers(listing.cluster.addresses(), self);
        return config.with(
                config.node().with(self, listing.own.address()),
                config.cluster().initial(self.value() == 1, peers));
    }

    private static List<Peer> peers(SortedMap<MemberId, Address> members, MemberId self) {
        return members.entrySet().stream()
                .filter(member -> !member.getKey().equals(self))
                .map(member -> new Peer(member.getKey(), member.getValue(), null))
                .toList();
    }

    private static Identity identityOf(ServerConfig initial) {
        return new Identity(ClusterId.of(initial), initial.node().id());
    }

    /// The listed members, and which of them this one is.
    private record Listing(InitialCluster cluster, String name, PeerUrls own) {
        List<Address> addresses() {
            return cluster.members().values().stream()
                    .flatMap(urls -> urls.addresses().stream())
                    .toList();
        }

        boolean hasTls() {
            return cluster.members().values().stream()
                    .flatMap(urls -> urls.urls().stream())
                    .anyMatch(url -> url.startsWith("https:") || url.startsWith("unixs:"));
        }

        boolean isOwn(Address address) {
            return own.addresses().contains(address);
        }
    }

    /// Null if no list is configured.
    private @Nullable Listing listing() throws StartException {
        try {
            if (!discovery.srvDomain().isEmpty()) {
                return fromDns(
                        SrvRecords.ofSystem().members(discovery.srvDomain(), discovery.srvName()));
            }
            return discovery.initialMembers().isEmpty()
                    ? null
                    : fromList(InitialCluster.parse(discovery.initialMembers()));
        } catch (IOException | IllegalArgumentException failure) {
            throw new StartException(
                    "cannot determine the initial cluster: " + failure.getMessage(), failure);
        }
    }

    private Listing fromList(InitialCluster cluster) {
        var own = cluster.members().get(config.name());
        if (own == null) {
            throw new IllegalArgumentException(
                    "it lists %s, but not this member, %s: correct the list or the name"
                            .formatted(cluster.members().keySet(), config.name()));
        }
        return new Listing(cluster, config.name(), own);
    }

    /// A record may name the host of which this member advertises the IP address.
    private Listing fromDns(InitialCluster cluster) {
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
}
