package io.balsa.client;

import io.balsa.tls.Credentials;

/// The transport security of a client's connections.
public sealed interface ConnectionSecurity {
    /// Not encrypted: for loopback and trusted networks.
    record Plaintext() implements ConnectionSecurity {}

    /// TLS. A member must present a certificate for the host name in its endpoint, signed by a CA
    /// in `credentials`. If `credentials` contain a client certificate, the client presents it.
    ///
    /// @param credentials must stay open as long as the client; the caller closes them
    record Tls(Credentials credentials) implements ConnectionSecurity {}
}
