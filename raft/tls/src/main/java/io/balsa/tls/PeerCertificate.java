package io.balsa.tls;

import io.balsa.tls.CertificateVerifier.Purpose;
import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// A member's certificate, validated as the other members will validate it.
///
/// Open connections outlive a reload, so without this check a bad certificate would surface only at
/// the next restart. The member's own CAs are used in place of the others': a new CA is added
/// everywhere before it signs any certificate in use.
///
/// @param chain the certificate that it presents as a server
/// @param hosts the host names and addresses in that certificate
record PeerCertificate(List<X509Certificate> chain, CertificateVerifier trust, List<String> hosts) {
    /// What the JDK passes to a trust manager in a TLS 1.3 handshake.
    private static final String KEY_EXCHANGE = "UNKNOWN";

    /// @throws TlsException if a member with the same CAs and policy would reject a certificate
    static PeerCertificate checked(
            TlsFileContents files, PresentedCertificates own, CertificateVerifier trust)
            throws TlsException {
        var chain = own.inbound().chain();
        var hosts = check(files, own.inbound(), Purpose.SERVER, trust).hosts();
        if (files.source().policy().verification().isMutual()) {
            check(files, own.outbound(), Purpose.CLIENT, trust);
        }
        return new PeerCertificate(chain, trust, hosts);
    }

    private static CertificateNames check(
            TlsFileContents files,
            PresentedCertificates.KeyedChain own,
            Purpose purpose,
            CertificateVerifier trust)
            throws TlsException {
        try {
            if (!purpose.isServedBy(own.chain().get(0))) {
                var usage =
                        files.has(Part.OUTBOUND_CERTIFICATE)
                                ? "issue a certificate with extendedKeyUsage=" + purpose.keyword()
                                : "a member is both server and client, so issue a certificate with"
                                        + " extendedKeyUsage=serverAuth,clientAuth";
                throw rejected(files, own.part(), usage, null);
            }
            verify(own.chain(), purpose, trust);
            return CertificateNames.of(own.chain().get(0));
        } catch (RejectedCertificateException disallowed) {
            throw rejected(files, own.part(), reason(disallowed), disallowed);
        } catch (CertificateException invalid) {
            throw rejected(
                    files,
                    own.part(),
                    ("it does not verify against %s (%s). Use a certificate"
                                    + " from a CA in that file, or first add its CA to that"
                                    + " file on all members")
                            .formatted(files.file(Part.AUTHORITIES), reason(invalid)),
                    invalid);
        }
    }

    /// Why other members may reject this certificate although they accepted `previous`. Only the
    /// operator knows whether they will.
    List<String> risksAfter(PeerCertificate previous) {
        var risks = new ArrayList<String>();
        try {
            verify(chain, Purpose.SERVER, previous.trust);
        } catch (CertificateException untrusted) {
            risks.add(
                    "its CA was not trusted until now. Add it to the trusted CAs of"
                            + " all other members");
        }
        var dropped = new TreeSet<>(previous.hosts);
        hosts.forEach(dropped::remove);
        if (!dropped.isEmpty()) {
            risks.add(
                    "it no longer names %s. It must name the host that they connect to"
                            .formatted(String.join(", ", dropped)));
        }
        return risks;
    }

    private static void verify(
            List<X509Certificate> chain, Purpose purpose, CertificateVerifier trust)
            throws CertificateException {
        var certificates = chain.toArray(X509Certificate[]::new);
        switch (purpose) {
            case SERVER -> trust.checkServerTrusted(certificates, KEY_EXCHANGE);
            case CLIENT -> trust.checkClientTrusted(certificates, KEY_EXCHANGE);
        }
    }

    private static String reason(Throwable failure) {
        var cause = failure.getCause();
        return cause == null ? String.valueOf(failure.getMessage()) : reason(cause);
    }

    private static TlsException rejected(
            TlsFileContents files, Part part, String why, @Nullable Exception cause) {
        return new TlsException(
                part, "other members would reject %s: %s".formatted(files.file(part), why), cause);
    }
}
