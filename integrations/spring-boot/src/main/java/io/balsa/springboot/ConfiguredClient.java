package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.ConnectionSecurity;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;

import org.jspecify.annotations.Nullable;

/// A client built from the application's properties, with the TLS credentials that it owns.
record ConfiguredClient(BalsaClient client, @Nullable Credentials credentials)
        implements AutoCloseable {
    static ConfiguredClient of(BalsaProperties properties) {
        var options = properties.clientOptions();
        var tls = properties.tls();
        if (tls == null) {
            return new ConfiguredClient(BalsaClient.of(options), null);
        }
        try {
            var credentials = Credentials.open("the client", tls.files());
            var security = new ConnectionSecurity.Tls(credentials);
            return new ConfiguredClient(
                    BalsaClient.of(options.withSecurity(security)), credentials);
        } catch (TlsException unusable) {
            throw new IllegalArgumentException("balsa.tls: " + unusable.getMessage(), unusable);
        }
    }

    @Override
    public void close() {
        client.close();
        if (credentials != null) {
            credentials.close();
        }
    }
}
