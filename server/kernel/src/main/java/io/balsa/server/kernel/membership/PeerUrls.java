package io.balsa.server.kernel.membership;

import io.balsa.raft.peer.PeerListener;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// The peer URLs of a member, as etcd writes them. The other members connect to one of them.
///
/// @param urls at least one
public record PeerUrls(List<String> urls) {
    /// They are replicated, and a part of every snapshot.
    private static final int URLS_MAX = 16;

    private static final Pattern URL = Pattern.compile("(?:http|unix)s?://([^/]+)/?");

    /// @throws IllegalArgumentException if a URL is invalid; the message gives the syntax
    public PeerUrls {
        urls = List.copyOf(urls);
        if (urls.isEmpty() || urls.size() > URLS_MAX) {
            throw new IllegalArgumentException(
                    "a member needs 1 to %d peer URLs".formatted(URLS_MAX));
        }
        urls.forEach(PeerUrls::addressOf);
    }

    private static Address addressOf(String url) {
        var match = URL.matcher(url);
        if (!match.matches()) {
            throw new IllegalArgumentException(
                    "invalid peer URL \"%s\": expected one such as http://10.0.0.1:2380"
                            .formatted(url));
        }
        return Address.parse(match.group(1));
    }

    public List<Address> addresses() {
        return urls.stream().map(PeerUrls::addressOf).toList();
    }

    /// The address that the others connect to. It does not depend on the order of the URLs, and is
    /// a loopback address only if all are.
    public Address address() {
        return addressOf(preferred());
    }

    /// The URL of [#address].
    public String preferred() {
        var order = Comparator.comparing(Address::isLoopback).thenComparing(Address::toString);
        return urls.stream().min(Comparator.comparing(PeerUrls::addressOf, order)).orElseThrow();
    }

    public static boolean isTls(String url) {
        return url.startsWith("https:") || url.startsWith("unixs:");
    }

    /// Where other members may dial the member at `address`. After a move, only the schemes of its
    /// URLs still hold. A loopback URL beside others is meant for its own machine.
    public List<PeerListener> listeners(Address address) {
        var isMoved = !address().equals(address);
        return urls.stream()
                .filter(url -> address().canReach(addressOf(url)))
                .map(url ->
                        new PeerListener(
                                (isMoved ? address : addressOf(url)).peerAddress(),
                                url.startsWith("unix"),
                                isTls(url)))
                .toList();
    }

    /// Whether `urls` stand for this peer address. They do not after the member has been moved.
    public static boolean describe(List<String> urls, String address) {
        return !urls.isEmpty() && new PeerUrls(urls).address().toString().equals(address);
    }
}
