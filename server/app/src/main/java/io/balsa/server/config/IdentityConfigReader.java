package io.balsa.server.config;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.server.config.ServerConfig.Cluster;
import io.balsa.server.config.ServerConfig.Discovery;
import io.balsa.server.config.ServerConfig.Node;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.PeerUrls;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads what a member is called, and how it finds its cluster.
final class IdentityConfigReader {
    private static final String JOIN = "cluster.join";
    private static final String JOIN_ADDRESSES = "cluster.join_addrs";
    private static final String SOURCES =
            "cluster.initial_members, cluster.discovery_srv and " + JOIN_ADDRESSES;

    private static final Pattern TCP_URL = Pattern.compile("https?://([^/]+)/?");

    private final Settings settings;

    IdentityConfigReader(Settings settings) {
        this.settings = settings;
    }

    MemberAttributes advertised() {
        var name = settings.text("node.name", "");
        if (!MemberAttributes.isValidName(name)) {
            settings.addError(
                    "node.name",
                    "node.name must have at most %d printable characters"
                            .formatted(MemberAttributes.NAME_LENGTH_MAX));
        }
        return new MemberAttributes(name, clientUrls(), peerUrls());
    }

    private List<String> clientUrls() {
        var key = "http.advertise_urls";
        var urls = list(key);
        for (var url : urls) {
            if (tcpAddress(url) == null && !url.matches("unixs?:.+")) {
                settings.addError(
                        key,
                        "%s must list URLs such as http://10.0.0.1:2379, not \"%s\""
                                .formatted(key, url));
            }
        }
        return urls;
    }

    /// The address in `http://10.0.0.1:2379`; null for anything else.
    static @Nullable Address tcpAddress(String url) {
        var match = TCP_URL.matcher(url);
        try {
            return match.matches() ? Address.parse(match.group(1)) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private List<String> peerUrls() {
        var key = "node.advertise_urls";
        var urls = list(key);
        try {
            return urls.isEmpty() ? urls : new PeerUrls(urls).urls();
        } catch (IllegalArgumentException invalid) {
            settings.addError(key, String.valueOf(invalid.getMessage()));
            return List.of();
        }
    }

    private List<String> list(String key) {
        return Stream.of(settings.text(key, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    Cluster cluster(Node node) {
        var name = settings.text("cluster.name", Cluster.DEFAULT_NAME);
        var bootstrap = settings.flag("cluster.bootstrap", false);
        var isJoining = settings.flag(JOIN, false);
        var peerList = new PeerListReader(settings, node, isJoining);
        var peers = peerList.peers();
        var id = clusterId(isJoining);
        var discovery = discovery(node);
        peerList.checkCount(discovery);
        var hasIds = settings.has("node.node_id") || !peers.isEmpty();
        var hasSource = discovery.sources() > 0;
        if (hasSource && (hasIds || bootstrap || id != null)) {
            settings.addError(
                    "node.node_id",
                    SOURCES
                            + " determine the ids and who bootstraps: remove node.node_id,"
                            + " cluster.peers, cluster.id and cluster.bootstrap");
        } else if (isJoining && bootstrap) {
            settings.addError(
                    JOIN,
                    "cluster.join and cluster.bootstrap are mutually exclusive: a"
                            + " member either bootstraps a cluster or joins one");
        } else if (isJoining && peers.isEmpty() && !hasSource) {
            settings.addError(
                    JOIN,
                    "cluster.join requires members of the cluster: list them under"
                            + " [[cluster.peers]], or use --join instead");
        }
        var isAssigned = hasSource || (settings.has("node.name") && !hasIds);
        var isStrict = settings.flag("cluster.strict_reconfig_check", true);
        return new Cluster(
                name,
                bootstrap,
                isJoining,
                peers,
                id,
                isAssigned ? discovery : null,
                isStrict,
                settings.flag("cluster.force_new", false));
    }

    private Discovery discovery(Node node) {
        var discovery =
                new Discovery(
                        settings.text("cluster.initial_members", ""),
                        settings.text("cluster.discovery_srv", ""),
                        settings.text("cluster.discovery_srv_name", ""),
                        joinAddresses(node.advertised()),
                        expectedVoters());
        if (discovery.sources() > 1) {
            settings.addError("cluster.discovery_srv", "set only one of " + SOURCES);
        }
        if (!discovery.initialMembers().isEmpty() && !settings.has("node.name")) {
            settings.addError(
                    "cluster.initial_members", "cluster.initial_members requires node.name");
        }
        return discovery;
    }

    /// 0 if it is not set.
    private int expectedVoters() {
        var key = PeerListReader.EXPECTED_VOTERS;
        var bounds = new Settings.Bounds(1, Integer.MAX_VALUE, key + " must be greater than 0");
        return settings.numberIfAny(key, bounds).orElse(0L).intValue();
    }

    private List<Address> joinAddresses(Address own) {
        var addresses = new ArrayList<Address>();
        for (var item : list(JOIN_ADDRESSES)) {
            try {
                var inUrl = tcpAddress(item);
                addresses.add(inUrl != null ? inUrl : Address.parse(item));
            } catch (IllegalArgumentException invalid) {
                settings.addError(JOIN_ADDRESSES, String.valueOf(invalid.getMessage()));
            }
        }
        var isLocal = own.isLoopback() && addresses.stream().noneMatch(Address::isLoopback);
        if (!addresses.isEmpty() && (own.port() == 0 || own.isWildcard() || isLocal)) {
            settings.addError(
                    JOIN_ADDRESSES,
                    ("the other members could not connect to this one at %s: set node.listen_addr"
                                    + " or node.advertise_addr")
                            .formatted(own));
        }
        return addresses;
    }

    private @Nullable Long clusterId(boolean isJoining) {
        var key = "cluster.id";
        if (!settings.has(key)) {
            settings.recordValue(key, "");
            return null;
        }
        var digits = settings.text(key, "0");
        if (!digits.matches("\\p{XDigit}{1,16}")) {
            settings.addError(
                    key,
                    "cluster.id must be 1 to 16 hexadecimal digits, not \"%s\"".formatted(digits));
            return null;
        }
        if (!isJoining) {
            settings.addError(key, "cluster.id applies only to a joining member: set cluster.join");
        }
        return Long.parseUnsignedLong(digits, 16);
    }
}
