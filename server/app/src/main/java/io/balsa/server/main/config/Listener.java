package io.balsa.server.main.config;

import io.balsa.server.setting.Setting;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A socket that a member listens on.
///
/// @param key the setting that asked for it, for messages
/// @param isTlsOptional whether a TLS socket also serves plaintext, because its address is listed
///   with both schemes

public record Listener(Purpose purpose, ListenUrl url, String key, boolean isTlsOptional) {
    /// What a socket serves.
    public enum Purpose {
        PEERS("peers"),
        /// gRPC, and also HTTP unless there is a listener for [#HTTP_CLIENTS].
        CLIENTS("clients"),
        /// HTTP only.
        HTTP_CLIENTS("HTTP clients"),
        /// Metrics and health checks only.
        METRICS("metrics");

        private final String words;

        Purpose(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    public boolean servesPlaintext() {
        return !url.isTls() || isTlsOptional;
    }

    /// The sockets that the settings ask for.
    static List<Listener> all(Values values, ServerConfig.Security security) {
        var hasPeerTls = security.peers() != null;
        var hasClientTls = security.clients() != null;
        var peers = merged(values, Settings.PEER_LISTEN, Purpose.PEERS, hasPeerTls);
        var clients = merged(values, Settings.CLIENT_LISTEN, Purpose.CLIENTS, hasClientTls);
        var http = merged(values, Settings.HTTP_ONLY_LISTEN, Purpose.HTTP_CLIENTS, hasClientTls);
        var metrics = merged(values, Settings.METRICS_LISTEN, Purpose.METRICS, hasClientTls);
        // An address that serves clients serves metrics too.
        metrics.removeIf(own ->
                !values.get(Settings.METRICS)
                        || clients.stream().map(Listener::url).anyMatch(own.url::isSameSocket));
        return Stream.of(peers, clients, http, metrics).flatMap(List::stream).toList();
    }

    private static List<Listener> merged(
            Values values,
            Setting<List<ListenUrl>> setting,
            Purpose purpose,
            boolean hasCertificate) {
        var listeners = new ArrayList<Listener>();
        for (var given : values.get(setting)) {
            var url = given.orElse(hasCertificate && purpose != Purpose.METRICS);
            if (url.isTls() && !hasCertificate) {
                values.reject(
                        setting,
                        "%s: %s needs a certificate: set %3$s.cert_file and %3$s.key_file"
                                .formatted(
                                        setting,
                                        url,
                                        purpose == Purpose.PEERS ? "peer_tls" : "tls"));
            }
            new Listener(purpose, url, setting.key(), false).addTo(listeners);
        }
        return listeners;
    }

    /// Merges URLs that cannot be bound separately, if one socket serves exactly what they ask for.
    /// Otherwise, binding fails: plaintext is never served on a wider address than it was given.
    private void addTo(List<Listener> listeners) {
        for (var other : List.copyOf(listeners)) {
            if (other.url.scheme() == url.scheme()) {
                if (other.url.covers(url)) {
                    return;
                }
                if (url.covers(other.url) && !other.isTlsOptional) {
                    listeners.remove(other);
                }
            } else if (purpose != Purpose.PEERS && url.isSameSocket(other.url)) {
                var secure = url.isTls() ? url : other.url;
                listeners.set(listeners.indexOf(other), new Listener(purpose, secure, key, true));
                return;
            }
        }
        listeners.add(this);
    }
}
