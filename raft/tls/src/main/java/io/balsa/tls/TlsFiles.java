package io.balsa.tls;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;

/// The files with this process's certificate and key and with the trusted CAs, and the policy for
/// their use.
///
/// @param own this process's certificate and key; null for a client without one
/// @param outbound presented instead of `own` on the connections that this process opens; null if
///   `own` serves for both directions
/// @param authorities the certificates of the trusted CAs; null for the JDK's defaults
/// @param revocations a certificate revocation list (CRL) in DER or PEM; null for none
/// @param isPeer whether they are for peer connections. A member with the same CAs and policy must
///   then accept them
public record TlsFiles(
        @Nullable CertificateAndKey own,
        @Nullable CertificateAndKey outbound,
        @Nullable Path authorities,
        @Nullable Path revocations,
        boolean isPeer,
        TlsPolicy policy) {
    /// The files of a client, or of a client port, with the default policy.
    public TlsFiles(@Nullable CertificateAndKey own, @Nullable Path authorities) {
        this(own, null, authorities, null, false, TlsPolicy.DEFAULT);
    }

    /// The files of a client, which has a certificate only if both `certificate` and `key` are
    /// given.
    public static TlsFiles ofClient(
            @Nullable Path authorities, @Nullable Path certificate, @Nullable Path key) {
        var own =
                certificate == null || key == null ? null : new CertificateAndKey(certificate, key);
        return new TlsFiles(own, authorities);
    }

    /// The same files, for peer connections.
    public TlsFiles asPeer() {
        return new TlsFiles(own, outbound, authorities, revocations, true, policy);
    }

    /// A copy with a separate certificate for outbound connections.
    public TlsFiles withOutbound(@Nullable CertificateAndKey outbound) {
        return new TlsFiles(own, outbound, authorities, revocations, isPeer, policy);
    }

    /// A copy with a certificate revocation list.
    public TlsFiles withRevocations(@Nullable Path revocations) {
        return new TlsFiles(own, outbound, authorities, revocations, isPeer, policy);
    }

    /// A copy with another policy.
    public TlsFiles with(TlsPolicy policy) {
        return new TlsFiles(own, outbound, authorities, revocations, isPeer, policy);
    }

    /// A certificate and its key. They may be in the same PEM file.
    ///
    /// @param certificate the certificate, followed by its chain
    /// @param key its private key, not encrypted: PKCS #8, PKCS #1 or SEC 1
    public record CertificateAndKey(Path certificate, Path key) {}

    /// Checks whether the files can be used now. Logs nothing, because it is called before logging
    /// is configured.
    ///
    /// @throws TlsException if they cannot
    public void check() throws TlsException {
        LoadedCredentials.of(TlsFileContents.read(this), Clock.systemUTC().instant());
        RevocationList.read(revocations);
    }

    /// What a file is for.
    public enum Part {
        CERTIFICATE,
        KEY,
        OUTBOUND_CERTIFICATE,
        OUTBOUND_KEY,
        AUTHORITIES,
        REVOCATIONS
    }
}
