package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

/// Opens the certificates of a port, which are checked for changes until the member ends.
final class CertificateLoader {
    private CertificateLoader() {}

    /// @param name the port's name in log lines
    static Credentials open(OpenResources parts, String name, TlsFiles files)
            throws StartException {
        try {
            return parts.add(Credentials.open(name, files));
        } catch (TlsException broken) {
            throw new StartException(
                    "no TLS for %s: %s".formatted(name, broken.getMessage()), broken);
        }
    }
}
