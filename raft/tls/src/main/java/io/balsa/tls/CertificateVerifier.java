package io.balsa.tls;

import io.balsa.tls.TlsPolicy.AllowedNames;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Verifies the other side's certificate: against the trusted CAs, the revocation list and the
/// allowed names.
///
/// The JDK's trust manager does the first, except in two cases that it rejects and Go accepts. One
/// is a key usage without `digitalSignature`, which widely copied OpenSSL recipes produce. The
/// other is a host name with an underscore, as Compose makes them. For these, the JDK's path
/// builder verifies the chain, and this class the purpose and the host name.
final class CertificateVerifier extends X509ExtendedTrustManager {
    /// A bit of the key usage (RFC 5280 §4.2.1.3).
    private static final int KEY_CERT_SIGN = 5;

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

    /// A method of the JDK's trust manager.
    private interface JdkCheck {
        void run() throws CertificateException;
    }

    private final X509ExtendedTrustManager jdk;
    private final AllowedNames allowed;
    private final RevocationList revocations;

    private CertificateVerifier(
            X509ExtendedTrustManager jdk, AllowedNames allowed, RevocationList revocations) {
        this.jdk = jdk;
        this.allowed = allowed;
        this.revocations = revocations;
    }

    /// @param authorities the trusted CAs; empty for the JDK's defaults
    static CertificateVerifier of(List<X509Certificate> authorities, AllowedNames allowed) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (var authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities.isEmpty() ? null : store);
            var jdk = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            return new CertificateVerifier(jdk, allowed, RevocationList.EMPTY);
        } catch (GeneralSecurityException | IOException broken) {
            throw new IllegalStateException("this JVM cannot create a trust store", broken);
        }
    }

    CertificateVerifier with(RevocationList revocations) {
        return new CertificateVerifier(jdk, allowed, revocations);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        check(chain, Purpose.CLIENT, null, () -> jdk.checkClientTrusted(chain, keyExchange));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange, SSLEngine engine)
            throws CertificateException {
        check(
                chain,
                Purpose.CLIENT,
                null,
                () -> jdk.checkClientTrusted(chain, keyExchange, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(chain, keyExchange, socket);
        checkRestrictions(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        check(chain, Purpose.SERVER, null, () -> jdk.checkServerTrusted(chain, keyExchange));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange, SSLEngine engine)
            throws CertificateException {
        check(
                chain,
                Purpose.SERVER,
                expectedHost(engine),
                () -> jdk.checkServerTrusted(chain, keyExchange, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(chain, keyExchange, socket);
        checkRestrictions(chain);
    }

    /// Null if the caller has not turned host name verification on.
    private static @Nullable String expectedHost(SSLEngine engine) {
        var algorithm = engine.getSSLParameters().getEndpointIdentificationAlgorithm();
        if (algorithm == null || algorithm.isEmpty()) {
            return null;
        }
        // gRPC leaves the port on a name that has an underscore.
        return String.valueOf(engine.getPeerHost()).replaceFirst("(_[^:]*):\\d+$", "$1");
    }

    private void check(
            X509Certificate[] chain, Purpose purpose, @Nullable String host, JdkCheck usual)
            throws CertificateException {
        var keyUsage = chain[0].getKeyUsage();
        if ((keyUsage == null || keyUsage[0]) && (host == null || !host.contains("_"))) {
            usual.run();
        } else {
            checkPath(chain, purpose);
            if (host != null && !CertificateNames.of(chain[0]).isValidFor(host)) {
                throw new RejectedCertificateException(
                        "is not valid for the address that was dialled (%s)".formatted(host));
            }
        }
        checkRestrictions(chain);
    }

    private void checkPath(X509Certificate[] chain, Purpose purpose) throws CertificateException {
        chain[0].checkValidity();
        var anchors = new HashSet<TrustAnchor>();
        for (var authority : jdk.getAcceptedIssuers()) {
            if (mayIssue(authority) || authority.equals(chain[0])) {
                anchors.add(new TrustAnchor(authority, null));
            }
        }
        var target = new X509CertSelector();
        target.setCertificate(chain[0]);
        try {
            var parameters = new PKIXBuilderParameters(anchors, target);
            parameters.setRevocationEnabled(false);
            var presented = new CollectionCertStoreParameters(List.of(chain));
            parameters.addCertStore(CertStore.getInstance("Collection", presented));
            CertPathBuilder.getInstance("PKIX").build(parameters);
        } catch (GeneralSecurityException untrusted) {
            throw new CertificateException(untrusted.getMessage(), untrusted);
        }
        if (!purpose.isServedBy(chain[0])) {
            throw new RejectedCertificateException("lacks extendedKeyUsage=" + purpose.keyword);
        }
    }

    /// The path builder takes any anchor for a CA. Version 1 has no extensions that could say so.
    private static boolean mayIssue(X509Certificate trusted) {
        var keyUsage = trusted.getKeyUsage();
        return trusted.getVersion() < 3
                || (trusted.getBasicConstraints() >= 0
                        && (keyUsage == null || keyUsage[KEY_CERT_SIGN]));
    }

    private void checkRestrictions(X509Certificate[] chain) throws CertificateException {
        revocations.check(chain);
        if (allowed.equals(AllowedNames.ANY)) {
            return;
        }
        var names = CertificateNames.of(chain[0]);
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
