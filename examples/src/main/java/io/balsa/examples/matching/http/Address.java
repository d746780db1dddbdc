package io.balsa.examples.matching.http;

import java.net.URI;

/// A host and a port.
public record Address(String host, int port) {
    /// Reads `host:port`.
    ///
    /// @throws IllegalArgumentException if `text` is invalid
    public static Address parse(String text) {
        var uri = URI.create("//" + text);
        if (uri.getHost() == null || uri.getPort() < 0) {
            throw new IllegalArgumentException(
                    "invalid address \"%s\": expected host:port".formatted(text));
        }
        return new Address(uri.getHost(), uri.getPort());
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
