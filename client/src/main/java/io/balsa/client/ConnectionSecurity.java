package io.balsa.client;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/// The transport security of a client's connections.
public sealed interface ConnectionSecurity {
    /// Not encrypted: for loopback and trusted networks.
    record Plaintext() implements ConnectionSecurity {}

    /// TLS, with PEM files. A member must present a certificate for the host name in its endpoint.
    /// The client reloads the files when they change, and uses them for new connections.
    ///
    /// @param authorities the certificates of the trusted CAs; null for the JDK's defaults
    /// @param certificate the client's certificate, followed by its chain; null for none
    /// @param key its private key, not encrypted: PKCS #8, PKCS #1 or SEC 1
    record Tls(@Nullable Path authorities, @Nullable Path certificate, @Nullable Path key)
            implements ConnectionSecurity {
        /// @throws IllegalArgumentException if only one of `certificate` and `key` is given
        public Tls {
            if ((certificate == null) != (key == null)) {
                throw new IllegalArgumentException(
                        "a client certificate and its key must be given together");
            }
        }

        /// Without a client certificate.
        public Tls(@Nullable Path authorities) {
            this(authorities, null, null);
        }
    }
}
