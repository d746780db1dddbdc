package io.balsa.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.tls.PresentedCertificates.KeyedChain;
import io.balsa.tls.TlsFiles.Part;
import io.balsa.tls.TlsPolicy.Verification;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyManagementException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// TLS files that were loaded and validated.
///
/// @param own the certificates that this process presents; null if it has none
/// @param verifier verifies the other side's; null if any is accepted
/// @param presented this process's certificate chains; empty if it has none
/// @param trusted the trusted CAs; empty if they are the JDK's defaults
/// @param peer the certificate as other members see it; null unless they verify and accept it
/// @param defect why others would reject a certificate that is used anyway; null if they would not
record LoadedCredentials(
        @Nullable PresentedCertificates own,
        @Nullable CertificateVerifier verifier,
        List<CertificateValidity> presented,
        List<CertificateValidity> trusted,
        @Nullable PeerCertificate peer,
        @Nullable String defect) {
    private static final byte[] PROBE = "does the key fit?".getBytes(US_ASCII);

    /// @throws TlsException if they are invalid, or expired at `now`
    static LoadedCredentials of(TlsFileContents files, Instant now) throws TlsException {
        var policy = files.source().policy();
        var own = files.has(Part.CERTIFICATE) ? own(files) : null;
        var presented = new ArrayList<CertificateValidity>();
        for (var each : own == null ? List.<KeyedChain>of() : own.all()) {
            presented.addAll(CertificateValidity.of(files, each.part(), each.chain()));
        }
        var authorities = List.<X509Certificate>of();
        var trusted = List.<CertificateValidity>of();
        if (files.has(Part.AUTHORITIES)) {
            authorities = certificates(files, Part.AUTHORITIES);
            trusted = CertificateValidity.of(files, Part.AUTHORITIES, authorities);
        }
        var verifier =
                files.source().isPeer() && policy.verification() == Verification.NONE
                        ? null
                        : CertificateVerifier.of(authorities, policy.names());
        try {
            for (var certificate : presented) {
                certificate.check(now);
            }
            var peer =
                    files.source().isPeer() && own != null && verifier != null && !trusted.isEmpty()
                            ? PeerCertificate.checked(files, own, verifier)
                            : null;
            return new LoadedCredentials(own, verifier, presented, trusted, peer, null);
        } catch (TlsException rejected) {
            if (policy.checksOwnCertificate()) {
                throw rejected;
            }
            return new LoadedCredentials(
                    own, verifier, presented, trusted, null, rejected.getMessage());
        }
    }

    /// What presents the certificates and trusts the CAs.
    Credentials.Current current(RevocationList revocations) {
        try {
            var keys = own == null && verifier == null ? generated() : own;
            var trust =
                    verifier == null
                            ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]
                            : verifier.with(revocations);
            var context =
                    NonResumingContext.of(
                            keys == null ? null : new KeyManager[] {keys},
                            new TrustManager[] {trust});
            var chains = keys == null ? List.<KeyedChain>of() : keys.all();
            return new Credentials.Current(
                    context,
                    keys,
                    trust,
                    chains.stream().map(each -> each.chain().get(0)).toList());
        } catch (GeneralSecurityException | IOException broken) {
            throw new IllegalStateException("this JVM does not support TLS", broken);
        }
    }

    /// For members that do not verify each other, so neither its name nor its expiry matters.
    private static PresentedCertificates generated() throws GeneralSecurityException, IOException {
        var own = new SelfSignedCertificate(List.of("localhost"), Duration.ofDays(365)).generate();
        return new PresentedCertificates(own, own);
    }

    private static PresentedCertificates own(TlsFileContents files) throws TlsException {
        var inbound = keyedChain(files, Part.CERTIFICATE, Part.KEY);
        return new PresentedCertificates(
                inbound,
                files.has(Part.OUTBOUND_CERTIFICATE)
                        ? keyedChain(files, Part.OUTBOUND_CERTIFICATE, Part.OUTBOUND_KEY)
                        : inbound);
    }

    private static KeyedChain keyedChain(TlsFileContents files, Part chainPart, Part keyPart)
            throws TlsException {
        var chain = certificates(files, chainPart);
        var key = key(files, keyPart);
        if (!matches(chain.get(0).getPublicKey(), key)) {
            throw new TlsException(
                    keyPart,
                    ("the key in %s does not match the certificate in %s: use the key"
                                    + " that the certificate was issued for")
                            .formatted(files.file(keyPart), files.file(chainPart)),
                    null);
        }
        return new KeyedChain(chainPart, chain, key);
    }

    private static List<X509Certificate> certificates(TlsFileContents files, Part part)
            throws TlsException {
        var file = files.file(part);
        try {
            var isVerifiedByJava = part == Part.AUTHORITIES || files.source().isPeer();
            var certificates =
                    isVerifiedByJava
                            ? Pem.certificates(files.bytes(part))
                            : Pem.presentedCertificates(files.bytes(part));
            if (!certificates.isEmpty()) {
                return certificates;
            }
            throw new TlsException(part, noCertificate(file.toString()), null);
        } catch (CertificateException broken) {
            throw new TlsException(
                    part,
                    ("%s has a certificate that Java cannot read (%s): issue a new one, with a"
                                    + " subject")
                            .formatted(file, broken.getMessage()),
                    broken);
        }
    }

    private static String noCertificate(String file) {
        return file
                + " contains no PEM certificate: it should begin with -----BEGIN"
                + " CERTIFICATE-----";
    }

    private static PrivateKey key(TlsFileContents files, Part part) throws TlsException {
        try {
            return Pem.privateKey(files.bytes(part));
        } catch (InvalidKeySpecException unusable) {
            throw new TlsException(part, files.file(part) + " " + unusable.getMessage(), unusable);
        }
    }

    /// Checks with a test signature that the key belongs to the certificate.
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

    /// Gives each engine a context of its own, so that no session is resumed, and every handshake
    /// verifies the other side's certificate.
    ///
    /// The JDK resumes a session without asking the trust manager, also after the certificate has
    /// expired, and can turn resumption off only for a whole JVM.
    static final class NonResumingContext extends SSLContextSpi {
        private final KeyManager @Nullable [] keys;
        private final TrustManager[] trust;
        private final SecureRandom random = new SecureRandom();

        private NonResumingContext(KeyManager @Nullable [] keys, TrustManager[] trust) {
            this.keys = keys;
            this.trust = trust;
        }

        static SSLContext of(KeyManager @Nullable [] keys, TrustManager[] trust) {
            var contexts = new NonResumingContext(keys, trust);
            var sample = contexts.fresh();
            return new SSLContext(contexts, sample.getProvider(), sample.getProtocol()) {};
        }

        private SSLContext fresh() {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(keys, trust, random);
                return context;
            } catch (GeneralSecurityException broken) {
                throw new IllegalStateException("this JVM does not support TLS", broken);
            }
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
                throws KeyManagementException {
            throw new KeyManagementException("already initialized");
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return fresh().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return fresh().createSSLEngine(host, port);
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return fresh().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return fresh().getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return fresh().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return fresh().getClientSessionContext();
        }
    }
}
