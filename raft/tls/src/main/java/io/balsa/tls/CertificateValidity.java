package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A certificate in use, and its validity period.
///
/// @param part whether it is presented to others or belongs to a trusted CA
/// @param name its subject
/// @param period the length of its validity period
record CertificateValidity(Part part, Path file, String name, Duration period, Instant last) {
    static List<CertificateValidity> of(
            TlsFileContents files, Part part, List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> of(part, files.file(part), certificate))
                .toList();
    }

    private static CertificateValidity of(Part part, Path file, X509Certificate certificate) {
        var first = certificate.getNotBefore().toInstant();
        var last = certificate.getNotAfter().toInstant();
        var name = certificate.getSubjectX500Principal().getName();
        return new CertificateValidity(part, file, name, Duration.between(first, last), last);
    }

    /// @throws TlsException if it is not valid at `now`
    void check(Instant now) throws TlsException {
        var first = last.minus(period);
        if (now.isAfter(last)) {
            throw new TlsException(
                    part,
                    "%s: the certificate of %s expired at %s: renew it".formatted(file, name, last),
                    null);
        } else if (now.isBefore(first)) {
            throw new TlsException(
                    part,
                    "%s: the certificate of %s is not valid before %s: check this machine's clock"
                            .formatted(file, name, first),
                    null);
        }
    }

    /// Whether it has expired, or will within two weeks and a quarter of its period.
    boolean expiresSoon(Instant now) {
        var left = Duration.between(now, last);
        return left.toDays() < 14 && left.compareTo(period.dividedBy(4)) < 0;
    }

    /// When the first of them expires; empty if there are none.
    static Optional<Instant> expiry(List<CertificateValidity> certificates) {
        return certificates.stream().map(CertificateValidity::last).min(Instant::compareTo);
    }
}
