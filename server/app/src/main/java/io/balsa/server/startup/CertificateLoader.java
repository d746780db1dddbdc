package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

/// Loads a port's certificates, which are reloaded on change until the member stops.
final class CertificateLoader {
    private CertificateLoader() {}

    /// @param name the port's name in log lines
    static Credentials open(OpenResources parts, String name, TlsFiles files)
            throws StartException {
        try {
            return parts.add(Credentials.open(name, files));
        } catch (TlsException broken) {
            throw new StartException(
                    "cannot set up TLS for %s: %s".formatted(name, broken.getMessage()), broken);
        }
    }
}
