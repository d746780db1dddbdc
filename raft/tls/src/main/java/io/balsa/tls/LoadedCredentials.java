package io.balsa.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// TLS files that were loaded and validated.
///
/// @param context presents the certificate and trusts the CAs
/// @param presented this process's certificate chain; empty if it has none
/// @param trusted the trusted CAs; empty if they are the JDK's defaults
/// @param peer the certificate as other members see it; null unless these are a peer's files
record LoadedCredentials(
        SSLContext context,
        List<CertificateValidity> presented,
        List<CertificateValidity> trusted,
        @Nullable PeerCertificate peer) {
    private static final byte[] PROBE = "does the key fit?".getBytes(US_ASCII);

    /// @throws TlsException if they are invalid, or expired at `now`
    static LoadedCredentials of(TlsFileContents files, Instant now) throws TlsException {
        var chain = List.<X509Certificate>of();
        KeyManager[] keys = null;
        if (files.has(Part.CERTIFICATE)) {
            chain = certificates(files, Part.CERTIFICATE);
            checkPeriod(files, chain, now);
            var key = key(files);
            checkKeyMatches(files, chain.get(0).getPublicKey(), key);
            keys = new KeyManager[] {new PresentedCertificate(chain, key)};
        }
        var authorities = List.<X509Certificate>of();
        TrustManager[] trusted = null;
        if (files.has(Part.AUTHORITIES)) {
            authorities = certificates(files, Part.AUTHORITIES);
            trusted = trustManagers(authorities);
        }
        var peer =
                files.isPeer() && keys != null && trusted != null
                        ? PeerCertificate.checked(files, chain, (X509TrustManager) trusted[0])
                        : null;
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys, trusted, null);
            return new LoadedCredentials(
                    context,
                    CertificateValidity.of(files, Part.CERTIFICATE, chain),
                    CertificateValidity.of(files, Part.AUTHORITIES, authorities),
                    peer);
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JVM does not support TLS", broken);
        }
    }

    private static List<X509Certificate> certificates(TlsFileContents files, Part part)
            throws TlsException {
        var file = files.file(part);
        try {
            var certificates = Pem.certificates(files.bytes(part));
            if (!certificates.isEmpty()) {
                return certificates;
            }
            throw new TlsException(part, noCertificate(file.toString()), null);
        } catch (CertificateException broken) {
            throw new TlsException(part, noCertificate(file.toString()), broken);
        }
    }

    private static String noCertificate(String file) {
        return file
                + " contains no PEM certificate: it should begin with -----BEGIN"
                + " CERTIFICATE-----";
    }

    private static void checkPeriod(TlsFileContents files, List<X509Certificate> chain, Instant now)
            throws TlsException {
        var file = files.file(Part.CERTIFICATE);
        for (var certificate : chain) {
            var name = certificate.getSubjectX500Principal().getName();
            var first = certificate.getNotBefore().toInstant();
            var last = certificate.getNotAfter().toInstant();
            if (now.isAfter(last)) {
                throw new TlsException(
                        Part.CERTIFICATE,
                        "%s: the certificate of %s expired at %s: renew it"
                                .formatted(file, name, last),
                        null);
            } else if (now.isBefore(first)) {
                throw new TlsException(
                        Part.CERTIFICATE,
                        ("%s: the certificate of %s is not valid before %s: check this"
                                        + " machine's clock")
                                .formatted(file, name, first),
                        null);
            }
        }
    }

    private static PrivateKey key(TlsFileContents files) throws TlsException {
        try {
            return Pem.privateKey(files.bytes(Part.KEY));
        } catch (InvalidKeySpecException unusable) {
            throw new TlsException(
                    Part.KEY, files.file(Part.KEY) + " " + unusable.getMessage(), unusable);
        }
    }

    /// Checks with a test signature that the key belongs to the certificate.
    private static void checkKeyMatches(TlsFileContents files, PublicKey presented, PrivateKey key)
            throws TlsException {
        if (!presented.getAlgorithm().equals(key.getAlgorithm()) || !matches(presented, key)) {
            throw new TlsException(
                    Part.KEY,
                    ("the key in %s does not match the certificate in %s: use the key"
                                    + " that the certificate was issued for")
                            .formatted(files.file(Part.KEY), files.file(Part.CERTIFICATE)),
                    null);
        }
    }

    private static boolean matches(PublicKey presented, PrivateKey key) {
        var algorithm =
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                };
        try {
            var signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(PROBE);
            var signed = signature.sign();
            signature.initVerify(presented);
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (SignatureException | InvalidKeyException different) {
            return false;
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JVM does not support " + algorithm, broken);
        }
    }

    private static TrustManager[] trustManagers(List<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (var authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return Stream.of(factory.getTrustManagers()).toArray(TrustManager[]::new);
        } catch (GeneralSecurityException | IOException broken) {
            throw new IllegalStateException("this JVM cannot create a trust store", broken);
        }
    }
}
