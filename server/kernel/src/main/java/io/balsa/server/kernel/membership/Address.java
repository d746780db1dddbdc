package io.balsa.server.kernel.membership;

import io.balsa.raft.peer.PeerAddress;

import java.net.InetSocketAddress;

/// A host name or IP address, and a port.
///
/// @param port 0 to 65535; 0 means any free port
public record Address(String host, int port) {
    public Address {
        try {
            var _ = new PeerAddress(host, port);
        } catch (IllegalArgumentException broken) {
            throw notAnAddress(host + ":" + port, broken);
        }
    }

    /// Reads `host:port`. An IPv6 address needs brackets, as in `[::1]:2379`.
    ///
    /// @throws IllegalArgumentException if `text` is invalid; the message gives the syntax
    public static Address parse(String text) {
        try {
            var address = PeerAddress.parse(text);
            return new Address(address.host(), address.port());
        } catch (IllegalArgumentException broken) {
            throw notAnAddress(text, broken);
        }
    }

    private static IllegalArgumentException notAnAddress(String text, Exception cause) {
        return new IllegalArgumentException(
                "invalid address \"%s\": expected host:port, as in 127.0.0.1:2379 or [::1]:2379"
                        .formatted(text),
                cause);
    }

    public static Address of(PeerAddress address) {
        return new Address(address.host(), address.port());
    }

    /// Whether it is a wildcard address, which others cannot connect to.
    public boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    /// Decides by the text alone, without a DNS lookup.
    public boolean isLoopback() {
        return host.matches("localhost|::1|127(\\.\\d+){3}");
    }

    /// False if `other` is meant for another machine's own use.
    public boolean canReach(Address other) {
        return isLoopback() || !other.isLoopback();
    }

    public Address withPort(int other) {
        return new Address(host, other);
    }

    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(host, port);
    }

    public PeerAddress peerAddress() {
        return new PeerAddress(host, port);
    }

    @Override
    public String toString() {
        return peerAddress().toString();
    }
}
