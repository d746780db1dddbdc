package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.config.ListenUrl;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.PeerUrls;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The URLs in one of etcd's flags.
///
/// @param urls without duplicates
record EtcdUrls(String flag, List<ListenUrl> urls) {
    /// @param list URLs, separated by commas
    /// @throws CommandLineFailure if one is invalid
    static EtcdUrls parse(String flag, String list) {
        try {
            var urls = Stream.of(list.split(",", -1)).map(String::strip).map(ListenUrl::parse);
            return new EtcdUrls(flag, urls.distinct().toList());
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
        }
    }

    /// Whether any of the URLs has TLS.
    boolean isTls() {
        return urls.stream().anyMatch(ListenUrl::isTls);
    }

    /// @throws CommandLineFailure if a Unix socket is not named `host:port`
    List<Address> addresses() {
        try {
            return urls.stream().map(ListenUrl::address).toList();
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
        }
    }

    /// The addresses of the URLs that are not Unix sockets.
    List<Address> tcpAddresses() {
        return urls.stream().filter(url -> !url.isUnix()).map(ListenUrl::address).toList();
    }

    /// Of a member's advertised peer URLs, the one that the others connect to.
    ///
    /// @throws CommandLineFailure if they are not peer URLs
    String preferredByPeers() {
        try {
            return new PeerUrls(urls.stream().map(ListenUrl::toString).toList()).preferred();
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
        }
    }

    /// The same URLs, starting with the one that others are most likely to use.
    ///
    /// @param advertised the advertised URLs, separated by commas
    EtcdUrls advertisedFirst(String advertised) {
        var order =
                Comparator.<ListenUrl, Boolean>comparing(
                                url -> !advertised.contains(url.toString()))
                        .thenComparing(url -> !advertised.contains(url.scheme() + "://"))
                        .thenComparing(EtcdUrls::isLocal);
        return new EtcdUrls(flag, urls.stream().sorted(order).toList());
    }

    /// Decides by the text alone, without a DNS lookup.
    private static boolean isLocal(ListenUrl url) {
        return url.isUnix() || url.address().host().matches("localhost|::1|127(\\.\\d+){3}");
    }
}
