package io.balsa.server.main.process;

import io.balsa.tls.TlsFiles.CertificateAndKey;

import java.nio.file.Path;

/// The names of the files that `balsa tls` writes for a member or a client, and that `--tls-dir`
/// reads. A client has only those of the client port.
public record TlsDirectory(Path path) {
    /// The ports, each of which has its own CA.
    public enum Port {
        CLIENT(""),
        PEER("peer-");

        private final String prefix;

        Port(String prefix) {
            this.prefix = prefix;
        }

        /// The name of a file of this port.
        public String file(String name) {
            return prefix + name;
        }
    }

    /// The trusted CAs.
    public Path authorities(Port port) {
        return path.resolve(port.file("ca.pem"));
    }

    /// The certificate and the key.
    public CertificateAndKey own(Port port) {
        return new CertificateAndKey(
                path.resolve(port.file("cert.pem")), path.resolve(port.file("key.pem")));
    }
}
