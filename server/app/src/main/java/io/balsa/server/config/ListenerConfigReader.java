package io.balsa.server.config;

import io.balsa.server.config.Listener.Purpose;
import io.balsa.server.config.ServerConfig.Http;
import io.balsa.server.config.ServerConfig.Node;
import io.balsa.server.config.ServerConfig.Security;
import io.balsa.server.service.membership.Address;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Reads the sockets to listen on.
///
/// In the simple case, a section's `listen_addr` is its only socket, and has TLS if there is a
/// certificate. Its `listen_urls` replace that with a list, in which each URL has its own scheme.
final class ListenerConfigReader {
    private static final String PEER_URLS = "node.listen_urls";
    private static final String CLIENT_URLS = "http.listen_urls";
    private static final String HTTP_URLS = "http.http_only_urls";
    private static final String METRICS_URLS = "metrics.listen_urls";

    private final Settings settings;
    private final List<Listener> listeners = new ArrayList<>();

    ListenerConfigReader(Settings settings) {
        this.settings = settings;
    }

    /// Reads the peer URLs. Returns the address of the first, or `simple` if there are none.
    Address peerAddress(Address simple) {
        var urls = urls(PEER_URLS);
        try {
            var addresses = urls.stream().map(ListenUrl::address).toList();
            urls.forEach(url -> add(Purpose.PEERS, url, PEER_URLS));
            return addresses.isEmpty() ? simple : addresses.getFirst();
        } catch (IllegalArgumentException _) {
            settings.addError(
                    PEER_URLS,
                    PEER_URLS
                            + ": peers know each other as host:port, so a Unix socket needs such a"
                            + " name, as in unix://localhost:2380");
            return simple;
        }
    }

    /// Reads the client URLs. Returns the first TCP address, or `simple` if there are no URLs. The
    /// port is 0 if all are Unix sockets.
    Address clientAddress(Address simple) {
        var urls = urls(CLIENT_URLS);
        urls.forEach(url -> add(Purpose.CLIENTS, url, CLIENT_URLS));
        urls(HTTP_URLS).forEach(url -> add(Purpose.HTTP_CLIENTS, url, HTTP_URLS));
        return urls.stream()
                .filter(url -> !url.isUnix())
                .map(ListenUrl::address)
                .findFirst()
                .orElse(urls.isEmpty() ? simple : simple.withPort(0));
    }

    /// All listeners. Call it last.
    List<Listener> listeners(Node node, Http http, Security security, boolean hasMetrics) {
        var hasPeerTls = security.peers() != null;
        var hasClientTls = security.clients() != null;
        addIfNone(Purpose.PEERS, ListenUrl.of(node.listen(), hasPeerTls), "node.listen_addr");
        addIfNone(Purpose.CLIENTS, ListenUrl.of(http.listen(), hasClientTls), "http.listen_addr");
        var metricsAddress = settings.addressIfAny("metrics.listen_addr");
        var metricsUrls = urls(METRICS_URLS);
        if (hasMetrics) {
            addMetrics(metricsUrls, metricsAddress);
        }
        for (var listener : listeners) {
            var isPeer = listener.purpose() == Purpose.PEERS;
            if (listener.url().isTls() && !(isPeer ? hasPeerTls : hasClientTls)) {
                settings.addError(
                        listener.key(),
                        "%s: %s needs a certificate: set %3$s.cert_file and %3$s.key_file"
                                .formatted(
                                        listener.key(),
                                        listener.url(),
                                        isPeer ? "peer_tls" : "tls"));
            }
        }
        return List.copyOf(listeners);
    }

    /// An address that serves clients needs no second socket, because it serves metrics too.
    private void addMetrics(List<ListenUrl> urls, @Nullable Address simple) {
        urls.forEach(url -> add(Purpose.METRICS, url, METRICS_URLS));
        if (simple != null) {
            addIfNone(Purpose.METRICS, ListenUrl.of(simple, false), "metrics.listen_addr");
        }
        var clients = of(Purpose.CLIENTS).stream().map(Listener::url).toList();
        listeners.removeAll(
                of(Purpose.METRICS).stream()
                        .filter(metrics -> clients.stream().anyMatch(metrics.url()::isSameSocket))
                        .toList());
    }

    private void addIfNone(Purpose purpose, ListenUrl url, String key) {
        if (of(purpose).isEmpty()) {
            add(purpose, url, key);
        }
    }

    /// Merges URLs that cannot be bound separately, if one socket serves exactly what they ask for.
    /// Otherwise, binding fails: plaintext is never served on a wider address than it was given.
    private void add(Purpose purpose, ListenUrl url, String key) {
        for (var other : of(purpose)) {
            if (other.url().scheme() == url.scheme()) {
                if (other.url().covers(url)) {
                    return;
                }
                if (url.covers(other.url()) && !other.isTlsOptional()) {
                    listeners.remove(other);
                }
            } else if (purpose != Purpose.PEERS && url.isSameSocket(other.url())) {
                var secure = url.isTls() ? url : other.url();
                listeners.set(listeners.indexOf(other), new Listener(purpose, secure, key, true));
                return;
            }
        }
        listeners.add(new Listener(purpose, url, key, false));
    }

    private List<Listener> of(Purpose purpose) {
        return listeners.stream().filter(listener -> listener.purpose() == purpose).toList();
    }

    private List<ListenUrl> urls(String key) {
        var urls = new ArrayList<ListenUrl>();
        for (var text : settings.text(key, "").split(",", -1)) {
            try {
                if (!text.isBlank()) {
                    urls.add(ListenUrl.parse(text.strip()));
                }
            } catch (IllegalArgumentException invalid) {
                settings.addError(key, key + ": " + invalid.getMessage());
            }
        }
        return urls;
    }
}
