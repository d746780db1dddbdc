package io.balsa.server.startup;

import io.balsa.server.config.Listener.Purpose;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.PeerUrls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;

/// Checks that a member's entry in the initial cluster has the URLs that it advertises. Otherwise
/// two hosts that were given the same name would become the same member.
///
/// As in etcd, names are resolved if the URLs differ. etcd waits for a name that does not resolve
/// yet; here it matches any host.
final class AdvertisedUrlCheck {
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
                ("the initial cluster lists this member, %s, at %s, but it advertises %s: correct"
                                + " the name, the list, or --initial-advertise-peer-urls"
                                + " (node.advertise_addr)")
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
                        all.contains(one) || all.stream().anyMatch(other -> mayMatch(one, other)));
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
