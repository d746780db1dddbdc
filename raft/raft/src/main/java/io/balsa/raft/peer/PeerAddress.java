package io.balsa.raft.peer;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.net.URISyntaxException;

/// The peer address of a member: a host name or IP address, and a port.
///
/// @param port 0 to 65535; 0 requests an ephemeral port
public record PeerAddress(String host, int port) {
    private static final int PORT_MAX = 65_535;

    /// The length of the longest name in the DNS.
    private static final int HOST_LENGTH_MAX = 253;

    public PeerAddress {
        if (port < 0 || port > PORT_MAX || !isHost(host)) {
            throw new IllegalArgumentException(
                    "a peer address needs a host name and a port from 0 to %d, got %s:%d"
                            .formatted(PORT_MAX, host, port));
        }
    }

    /// A URI allows no underscore in a host name, but the DNS does, and Compose uses them.
    private static boolean isHost(String host) {
        if (host.length() > HOST_LENGTH_MAX) {
            return false;
        }
        try {
            return new URI(null, null, host.replace('_', 'x'), 1, null, null, null).getHost()
                    != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /// Reads `host:port`. An IPv6 address needs brackets, as in `[::1]:2380`.
    ///
    /// @throws IllegalArgumentException when `text` is invalid
    public static PeerAddress parse(String text) {
        var colon = text.lastIndexOf(':');
        var host = colon < 0 ? "" : text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.contains(":")) {
            throw notAnAddress(text, null);
        }
        try {
            return new PeerAddress(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw notAnAddress(text, e);
        }
    }

    private static IllegalArgumentException notAnAddress(String text, @Nullable Exception cause) {
        return new IllegalArgumentException(
                ("invalid peer address \"%s\": expected host:port, as in"
                                + " 10.0.0.1:2380 or [::1]:2380")
                        .formatted(text),
                cause);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
