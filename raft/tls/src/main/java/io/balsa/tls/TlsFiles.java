package io.balsa.tls;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;

/// The PEM files with this process's certificate and key, and with the trusted CAs.
///
/// @param own this process's certificate and key; null for a client without one
/// @param authorities the certificates of the trusted CAs; null for the JDK's defaults
/// @param isPeer whether they are for peer connections. A member with the same CAs must then accept
///   the certificate both as a server and as a client certificate
public record TlsFiles(
        @Nullable CertificateAndKey own, @Nullable Path authorities, boolean isPeer) {
    /// The files of a client, or of a client port.
    public TlsFiles(@Nullable CertificateAndKey own, @Nullable Path authorities) {
        this(own, authorities, false);
    }

    /// The same files, for peer connections.
    public TlsFiles asPeer() {
        return new TlsFiles(own, authorities, true);
    }

    /// A certificate and its key.
    ///
    /// @param certificate the certificate, followed by its chain
    /// @param key its private key, not encrypted: PKCS #8, PKCS #1 or SEC 1. It may be the same
    ///   file
    public record CertificateAndKey(Path certificate, Path key) {}

    /// Checks whether the files can be used now. Logs nothing, because it is called before logging
    /// is configured.
    ///
    /// @throws TlsException if they cannot
    public void check() throws TlsException {
        LoadedCredentials.of(TlsFileContents.read(this), Clock.systemUTC().instant());
    }

    /// What a file is for.
    public enum Part {
        CERTIFICATE,
        KEY,
        AUTHORITIES
    }
}
