package io.balsa.server.main.startup;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.config.Listener;
import io.balsa.server.main.config.ServerConfig;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The client URLs of the members.
///
/// @param peer this member's advertised peer address
/// @param own the address of this member's client port, once it is open
/// @param announced the client address that another member has announced, if any
public record ClientUrls(
        ServerConfig config,
        Address peer,
        Supplier<Address> own,
        Function<MemberId, Optional<Address>> announced) {
    /// What this member tells the cluster about itself, once its client port is open.
    public MemberAttributes attributes() {
        var given = config.advertised();
        var usual = address(config.node().id()).map(address -> scheme() + address);
        return new MemberAttributes(
                config.name(),
                given.clientUrls().isEmpty() ? usual.stream().toList() : given.clientUrls(),
                given.peerUrls().isEmpty() && peer.port() != 0
                        ? List.of(peerUrl(peer.toString()))
                        : given.peerUrls());
    }

    /// The URL of a peer address, if no other has been given.
    String peerUrl(String address) {
        return config.peerScheme() + "://" + address;
    }

    private String scheme() {
        return config.hasClientTls() ? "https://" : "http://";
    }

    /// The address of a member.
    Optional<Address> address(MemberId member) {
        if (member.equals(config.node().id())) {
            return Optional.of(own.get().port())
                    .filter(port -> port != 0)
                    .map(config::clientAddress);
        }
        return config.cluster().peers().stream()
                .filter(other -> other.id().equals(member))
                .flatMap(other -> Stream.ofNullable(other.clientAddress()))
                .findFirst()
                .or(() -> announced.apply(member));
    }

    /// The host names that this member listens on, and those that the members know each other by.
    Set<String> hosts(Membership membership) {
        var hosts = new TreeSet<String>();
        config.listeners().stream()
                .map(Listener::url)
                .filter(url -> !url.isUnix())
                .forEach(url -> hosts.add(url.address().host()));
        hosts.add(config.node().advertised().host());
        address(config.node().id()).ifPresent(address -> hosts.add(address.host()));
        for (var member : membership.members()) {
            address(member).ifPresent(address -> hosts.add(address.host()));
        }
        membership
                .addresses()
                .values()
                .forEach(other -> hosts.add(PeerAddress.parse(other).host()));
        return hosts;
    }
}
