package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import javax.net.ssl.X509TrustManager;

/// A member's certificate, validated as the other members will validate it.
///
/// Open connections outlive a reload, so without this check a bad certificate would surface only at
/// the next restart. The member's own CAs are used in place of the others': a new CA is added
/// everywhere before it signs any certificate in use.
///
/// @param hosts the host names and addresses in the certificate
record PeerCertificate(List<X509Certificate> chain, X509TrustManager trust, Set<String> hosts) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    /// The kinds of subject alternative names that name a host: `dNSName` and `iPAddress`.
    private static final Set<Integer> HOST_KINDS = Set.of(2, 7);

    /// What the JDK passes to a trust manager in a TLS 1.3 handshake.
    private static final String KEY_EXCHANGE = "UNKNOWN";

    /// @throws TlsException if a member that trusts the same CAs would reject `chain`
    static PeerCertificate checked(
            TlsFileContents files, List<X509Certificate> chain, X509TrustManager trust)
            throws TlsException {
        try {
            var usages = chain.get(0).getExtendedKeyUsage();
            if (usages != null
                    && !usages.contains(ANY_USAGE)
                    && !usages.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH))) {
                throw rejected(
                        files,
                        "a member is both server and client, so issue a certificate with"
                                + " extendedKeyUsage=serverAuth,clientAuth",
                        null);
            }
            verify(chain, trust);
            return new PeerCertificate(chain, trust, hosts(chain.get(0)));
        } catch (CertificateException invalid) {
            throw rejected(
                    files,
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
            verify(chain, previous.trust);
        } catch (CertificateException untrusted) {
            risks.add(
                    "its CA was not trusted until now. Add it to the trusted CAs of"
                            + " all other members");
        }
        var dropped = new TreeSet<>(previous.hosts);
        dropped.removeAll(hosts);
        if (!dropped.isEmpty()) {
            risks.add(
                    "it no longer names %s. It must name the host that they connect to"
                            .formatted(String.join(", ", dropped)));
        }
        return risks;
    }

    private static void verify(List<X509Certificate> chain, X509TrustManager trust)
            throws CertificateException {
        var certificates = chain.toArray(X509Certificate[]::new);
        trust.checkServerTrusted(certificates, KEY_EXCHANGE);
        trust.checkClientTrusted(certificates, KEY_EXCHANGE);
    }

    private static Set<String> hosts(X509Certificate certificate)
            throws CertificateParsingException {
        var hosts = new TreeSet<String>();
        var names = certificate.getSubjectAlternativeNames();
        if (names != null) {
            for (var name : names) {
                if (name.get(0) instanceof Integer kind && HOST_KINDS.contains(kind)) {
                    hosts.add(String.valueOf(name.get(1)));
                }
            }
        }
        return hosts;
    }

    private static String reason(Throwable failure) {
        var cause = failure.getCause();
        return cause == null ? String.valueOf(failure.getMessage()) : reason(cause);
    }

    private static TlsException rejected(
            TlsFileContents files, String why, @Nullable Exception cause) {
        return new TlsException(
                Part.CERTIFICATE,
                "other members would reject %s: %s".formatted(files.file(Part.CERTIFICATE), why),
                cause);
    }
}
