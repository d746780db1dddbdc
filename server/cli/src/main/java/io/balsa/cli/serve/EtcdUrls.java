package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.service.membership.Address;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/// The URLs in one of etcd's flags. A Balsa port is either TLS or plaintext, so they share one
/// scheme.
///
/// @param addresses at least one, without duplicates
record EtcdUrls(String flag, boolean isTls, List<Address> addresses) {
    private static final Pattern URL = Pattern.compile("(https?)://([^/]+:\\d+)/?");

    /// @param list URLs, separated by commas
    /// @throws CommandLineFailure if one is invalid, or the schemes differ
    static EtcdUrls parse(String flag, String list) {
        var schemes = new LinkedHashSet<String>();
        var addresses = new LinkedHashSet<Address>();
        for (var url : list.split(",", -1)) {
            var match = URL.matcher(url.strip());
            if (!match.matches()) {
                throw CommandLineFailure.usage(
                        "--%s: expected a URL such as http://10.0.0.1:2380, not %s"
                                .formatted(flag, url));
            }
            schemes.add(match.group(1));
            try {
                addresses.add(Address.parse(match.group(2)));
            } catch (IllegalArgumentException invalid) {
                throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
            }
        }
        if (schemes.size() > 1) {
            throw CommandLineFailure.usage(
                    "--%s mixes http:// and https://: use the same scheme in all URLs"
                            .formatted(flag));
        }
        return new EtcdUrls(flag, schemes.contains("https"), List.copyOf(addresses));
    }

    /// The addresses to listen on, starting with the one that others are most likely to use. A
    /// wildcard subsumes all others.
    ///
    /// @param advertised the advertised URLs, separated by commas
    List<Address> listenAddresses(String advertised) {
        var ports = addresses.stream().map(address -> "" + address.port()).distinct().toList();
        if (ports.size() > 1) {
            throw CommandLineFailure.usage(
                    "--%s: a Balsa member listens on one port, not on %s"
                            .formatted(flag, String.join(" and ", ports)));
        }
        var wildcards = addresses.stream().filter(Address::isWildcard).limit(1).toList();
        var order =
                Comparator.<Address, Boolean>comparing(each -> !advertised.contains("//" + each))
                        .thenComparing(EtcdUrls::isLoopback);
        return wildcards.isEmpty() ? addresses.stream().sorted(order).toList() : wildcards;
    }

    /// Decides by the text alone, without a DNS lookup.
    static boolean isLoopback(Address address) {
        return address.host().matches("localhost|::1|127(\\.\\d+){3}");
    }
}
