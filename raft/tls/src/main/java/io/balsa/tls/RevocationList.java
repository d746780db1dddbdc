package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;

/// The serial numbers in a certificate revocation list (CRL).
///
/// As in etcd, the list's signature, issuer and dates are not checked: the file is trusted like the
/// file of CAs, and an outdated list still revokes.
///
/// @param problem why the file cannot be used, in which case every certificate is rejected; null if
///   it can
public record RevocationList(Set<BigInteger> serials, @Nullable String problem) {
    static final RevocationList EMPTY = new RevocationList(Set.of(), null);

    /// The list in a file of DER or PEM; an empty one if there is no file.
    ///
    /// @throws TlsException if the file cannot be used
    public static RevocationList read(@Nullable Path file) throws TlsException {
        if (file == null) {
            return EMPTY;
        }
        var bytes = TlsFileContents.read(Part.REVOCATIONS, file).toArray();
        try {
            return new RevocationList(serials(bytes), null);
        } catch (GeneralSecurityException broken) {
            throw new TlsException(
                    Part.REVOCATIONS,
                    "%s contains no certificate revocation list in DER or PEM".formatted(file),
                    broken);
        }
    }

    private static Set<BigInteger> serials(byte[] bytes) throws GeneralSecurityException {
        var lists =
                CertificateFactory.getInstance("X.509")
                        .generateCRLs(new ByteArrayInputStream(bytes));
        if (lists.isEmpty()) {
            throw new CRLException("the file is empty");
        }
        var serials = new HashSet<BigInteger>();
        for (var list : lists) {
            var entries = ((X509CRL) list).getRevokedCertificates();
            if (entries != null) {
                entries.forEach(entry -> serials.add(entry.getSerialNumber()));
            }
        }
        return serials;
    }

    /// Stands for a list that cannot be read, and so may revoke anything.
    static RevocationList unusable(TlsException failure) {
        return new RevocationList(Set.of(), String.valueOf(failure.getMessage()));
    }

    /// @throws CertificateException if any certificate of `chain` is revoked
    void check(X509Certificate[] chain) throws CertificateException {
        if (problem != null) {
            throw new RejectedCertificateException("cannot be checked for revocation: " + problem);
        }
        for (var certificate : chain) {
            if (serials.contains(certificate.getSerialNumber())) {
                throw new RejectedCertificateException(
                        "is revoked (serial number %x)".formatted(certificate.getSerialNumber()));
            }
        }
    }
}
