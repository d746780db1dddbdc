package io.balsa.server.config;

import io.balsa.raft.model.MemberId;
import io.balsa.server.config.ServerConfig.Node;
import io.balsa.server.config.ServerConfig.Peer;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.membership.Address;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Reads and validates the peer list.
final class PeerListReader {
    private static final String KEY = "cluster.peers";
    private static final String NO_ADDRESS = "cluster.peers.addr cannot be empty";

    static final String EXPECTED_VOTERS = "cluster.expected_voters";

    /// Placeholder for a missing or invalid address that has already been reported.
    private static final Address UNSET = new Address("nowhere", 0);

    private final Settings settings;
    private final Node self;
    private final boolean isJoining;
    private final List<Peer> peers = new ArrayList<>();
    private final Set<MemberId> ids = new HashSet<>();
    private final Set<Address> addresses = new HashSet<>();
    private int listed;

    /// @param isJoining whether this member joins an existing cluster
    PeerListReader(Settings settings, Node self, boolean isJoining) {
        this.settings = settings;
        this.self = self;
        this.isJoining = isJoining;
    }

    List<Peer> peers() {
        settings.override(KEY).ifPresentOrElse(this::readList, this::readTables);
        checkSelf();
        return peers;
    }

    private void readTables() {
        for (var table : settings.tables(KEY)) {
            listed++;
            var zero = "cluster.peers.node_id must be greater than 0";
            var id = settings.number(table + ".node_id", 0, new Bounds(1, Long.MAX_VALUE, zero));
            if (!settings.has(table + ".node_id")) {
                settings.addError(table, zero);
            }
            var address = settings.address(table + ".addr", UNSET, NO_ADDRESS);
            if (!settings.has(table + ".addr")) {
                settings.addError(table, NO_ADDRESS);
            }
            var empty = "cluster.peers.client_addr cannot be empty";
            var hasClient = settings.has(table + ".client_addr");
            var client = hasClient ? settings.address(table + ".client_addr", UNSET, empty) : UNSET;
            if (id > 0 && !address.equals(UNSET)) {
                add(table, id, address, client.equals(UNSET) ? null : client);
            }
        }
    }

    private void readList(String list) {
        settings.recordValue(KEY, "\"%s\"".formatted(list));
        for (var item : list.split(",", -1)) {
            listed++;
            var equals = item.indexOf('=');
            try {
                var id = Long.parseLong(item.substring(0, Math.max(0, equals)).strip());
                var address = Address.parse(item.substring(equals + 1).strip());
                if (id > 0) {
                    add(KEY, id, address, null);
                } else {
                    settings.addError(KEY, "cluster.peers.node_id must be greater than 0");
                }
            } catch (IllegalArgumentException _) {
                settings.addError(
                        KEY,
                        "invalid peer \"%s\": expected id=host:port, as in 2=127.0.0.1:22380"
                                .formatted(item));
            }
        }
    }

    private void add(String place, long number, Address address, @Nullable Address client) {
        var id = MemberId.of(number);
        if (id.equals(self.id())) {
            settings.addError(place, "cluster.peers must not include current node_id");
        }
        var isOwn = address.equals(self.listen()) || address.equals(self.advertised());
        if (isOwn
                && !isJoining) { // A joining member may take over the address of an initial member.
            settings.addError(place, "cluster.peers must not reuse current node listen_addr");
        }
        if (!ids.add(id)) {
            settings.addError(place, "cluster.peers contains duplicate node_id: " + id);
        }
        if (!addresses.add(address)) {
            settings.addError(place, "cluster.peers contains duplicate addr: " + address);
        }
        peers.add(new Peer(id, address, client));
    }

    /// With join addresses, the initial members are not listed.
    void checkCount(ServerConfig.Discovery discovery) {
        var expected = discovery.joinAddresses().isEmpty() ? discovery.expectedVoters() : 0;
        var actual = isJoining ? listed : listed + 1;
        if (expected > 0 && expected != actual) {
            settings.addError(
                    EXPECTED_VOTERS,
                    "cluster.expected_voters mismatch: expected=%d, actual=%d (%s)"
                            .formatted(expected, actual, isJoining ? "peers" : "self + peers"));
        }
    }

    /// The member's address is part of the cluster id, so it must be routable if there are peers.
    private void checkSelf() {
        var address = self.advertised();
        if (!peers.isEmpty() && (address.port() == 0 || address.isWildcard())) {
            settings.addError(
                    "node.advertise_addr",
                    "node.advertise_addr must be an address that peers can connect to: %s is"
                                    .formatted(address)
                            + " not");
        }
    }
}
