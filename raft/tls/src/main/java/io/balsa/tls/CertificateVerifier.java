package io.balsa.tls;

import io.balsa.tls.TlsPolicy.AllowedNames;
import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Verifies the other side's certificate as etcd does: its [path][CertificatePath] to a trusted CA,
/// its host name, the revocation list and the allowed names.
final class CertificateVerifier extends X509ExtendedTrustManager {
    /// The extended key usages of TLS.
    enum Purpose {
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

        private static final String ANY = "2.5.29.37.0";

        private final String keyword;
        private final String oid;

        Purpose(String keyword, String oid) {
            this.keyword = keyword;
            this.oid = oid;
        }

        boolean isServedBy(X509Certificate certificate) throws CertificateException {
            var usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(ANY) || usages.contains(oid);
        }

        /// Its name in OpenSSL.
        String keyword() {
            return keyword;
        }
    }

    private static final int X509_V_ERR_CERT_REJECTED = 28;

    /// The headers of a certificate and its signature, and the parameters of RSASSA-PSS.
    private static final int FRAMING_BYTES_MAX = 128;

    private final List<X509Certificate> trusted;
    private final AllowedNames allowed;
    private final RevocationList revocations;

    private CertificateVerifier(
            List<X509Certificate> trusted, AllowedNames allowed, RevocationList revocations) {
        this.trusted = trusted;
        this.allowed = allowed;
        this.revocations = revocations;
    }

    /// @param authorities the trusted CAs; empty for the JDK's defaults
    static CertificateVerifier of(List<X509Certificate> authorities, AllowedNames allowed) {
        var trusted = authorities.isEmpty() ? defaultAuthorities() : authorities;
        return new CertificateVerifier(trusted, allowed, RevocationList.EMPTY);
    }

    private static List<X509Certificate> defaultAuthorities() {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JVM cannot read its trust store", broken);
        }
    }

    CertificateVerifier with(RevocationList revocations) {
        return new CertificateVerifier(trusted, allowed, revocations);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trusted.toArray(X509Certificate[]::new);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange, SSLEngine engine)
            throws CertificateException {
        var path = check(chain, Purpose.CLIENT, engine);
        var verified = new HashSet<X509Certificate>();
        for (var each : chain) {
            if ((path.contains(each) || trusted.contains(each)) && !isPadded(each)) {
                verified.add(each);
            }
        }
        engine.getHandshakeSession().putValue(Credentials.VERIFIED_CERTIFICATES, verified);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange, Socket socket)
            throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        check(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange, SSLEngine engine)
            throws CertificateException {
        check(chain, Purpose.SERVER, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange, Socket socket)
            throws CertificateException {
        check(chain, Purpose.SERVER);
        var secured = (SSLSocket) socket;
        checkHost(
                chain[0], secured.getSSLParameters(), secured.getHandshakeSession().getPeerHost());
    }

    /// Netty keeps bytes that follow a certificate, for which no CA vouches.
    private static boolean isPadded(X509Certificate certificate) throws CertificateException {
        var signed = certificate.getTBSCertificate().length + certificate.getSignature().length;
        return certificate.getEncoded().length > signed + FRAMING_BYTES_MAX;
    }

    /// Does nothing unless the caller has turned host name verification on.
    private static void checkHost(
            X509Certificate certificate, SSLParameters parameters, @Nullable String dialled)
            throws CertificateException {
        var algorithm = parameters.getEndpointIdentificationAlgorithm();
        // gRPC leaves the port on a name that has an underscore.
        var host = dialled == null ? "" : dialled.replaceFirst("(_[^:]*):\\d+$", "$1");
        if (algorithm != null
                && !algorithm.isEmpty()
                && !CertificateNames.of(certificate).isValidFor(host)) {
            throw new RejectedCertificateException(
                    "is not valid for the address that was dialled (%s)".formatted(host));
        }
    }

    private List<X509Certificate> check(X509Certificate[] chain, Purpose purpose, SSLEngine engine)
            throws CertificateException {
        try {
            var path = check(chain, purpose);
            if (purpose == Purpose.SERVER) {
                checkHost(chain[0], engine.getSSLParameters(), engine.getPeerHost());
            }
            return path;
        } catch (CertificateException rejected) {
            // Without a code, BoringSSL tells the other side of an internal error.
            throw engine instanceof ReferenceCountedOpenSslEngine
                    ? new OpenSslCertificateException(
                            rejected.getMessage(), rejected, X509_V_ERR_CERT_REJECTED)
                    : rejected;
        }
    }

    /// Returns the verified path.
    private List<X509Certificate> check(X509Certificate[] chain, Purpose purpose)
            throws CertificateException {
        var path = CertificatePath.verify(trusted, List.of(chain), purpose);
        revocations.check(chain);
        if (!allowed.equals(AllowedNames.ANY)) {
            checkNames(chain[0]);
        }
        return path;
    }

    private void checkNames(X509Certificate leaf) throws CertificateException {
        var names = CertificateNames.of(leaf);
        // Implementations disagree on which of several common names counts.
        var common = names.commonNames();
        if (!allowed.commonNames().isEmpty()
                && (common.size() != 1 || !allowed.commonNames().containsAll(common))) {
            throw new RejectedCertificateException(
                    "has the common name %s, but only %s are allowed"
                            .formatted(common, allowed.commonNames()));
        }
        if (!allowed.hosts().isEmpty() && allowed.hosts().stream().noneMatch(names::isValidFor)) {
            throw new RejectedCertificateException(
                    "is valid for %s, but only %s are allowed"
                            .formatted(names.hosts(), allowed.hosts()));
        }
    }
}
