package io.balsa.cli.tls;

import io.balsa.cli.tls.Pki.Subject;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/// A self-signed certificate authority (CA), with a P-256 key.
record CertificateAuthority(X509CertificateHolder certificate, PrivateKey key) {
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// When a certificate is valid.
    record Validity(Instant start, Instant end) {
        /// For machines whose clocks are behind.
        private static final Duration CLOCK_SKEW = Duration.ofHours(1);

        static Validity of(Instant now, int days) {
            return new Validity(now.minus(CLOCK_SKEW), now.plus(Duration.ofDays(days)));
        }
    }

    static KeyPair newKey() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /// A new CA. Its name gets a random suffix, because trust stores confuse CAs of one name.
    static CertificateAuthority create(String name, Validity validity)
            throws GeneralSecurityException, IOException {
        var keys = newKey();
        var subject = name("%s %08x".formatted(name, RANDOM.nextInt()));
        var usage = new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
        var content =
                content(subject, subject, publicKey(keys), validity)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, usage);
        return new CertificateAuthority(sign(content, keys.getPrivate()), keys.getPrivate());
    }

    X509CertificateHolder issue(
            Subject subject, KeyPair keys, List<KeyPurposeId> purposes, Validity validity)
            throws GeneralSecurityException, IOException {
        var content =
                issued(name(subject.name()), publicKey(keys), validity)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(
                                Extension.extendedKeyUsage,
                                false,
                                new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
        if (subject.isMember()) {
            var hosts = new GeneralNames(subject.alternativeNames());
            content.addExtension(Extension.subjectAlternativeName, false, hosts);
        }
        return sign(content, key);
    }

    /// A certificate with the names, the purposes and the key of `old`, which may be the CA's own.
    X509CertificateHolder renew(X509CertificateHolder old, Validity validity)
            throws GeneralSecurityException, IOException {
        var content = issued(old.getSubject(), old.getSubjectPublicKeyInfo(), validity);
        for (var id : old.getExtensions().getExtensionOIDs()) {
            if (!content.hasExtension(id)) {
                content.addExtension(old.getExtension(id));
            }
        }
        return sign(content, key);
    }

    Instant expiry() {
        return certificate.getNotAfter().toInstant();
    }

    private X509v3CertificateBuilder issued(
            X500Name subject, SubjectPublicKeyInfo subjectKey, Validity validity)
            throws IOException {
        var own = identifier(certificate.getSubjectPublicKeyInfo()).getKeyIdentifier();
        return content(certificate.getSubject(), subject, subjectKey, validity)
                .addExtension(
                        Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(own));
    }

    private static X509v3CertificateBuilder content(
            X500Name issuer, X500Name subject, SubjectPublicKeyInfo subjectKey, Validity validity)
            throws IOException {
        return new X509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                        Date.from(validity.start),
                        Date.from(validity.end),
                        subject,
                        subjectKey)
                .addExtension(Extension.subjectKeyIdentifier, false, identifier(subjectKey));
    }

    private static X509CertificateHolder sign(X509v3CertificateBuilder content, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return content.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key));
        } catch (OperatorCreationException unusable) {
            throw new GeneralSecurityException("the CA's key is not an ECDSA key", unusable);
        }
    }

    private static SubjectKeyIdentifier identifier(SubjectPublicKeyInfo key) {
        return new BcX509ExtensionUtils().createSubjectKeyIdentifier(key);
    }

    private static SubjectPublicKeyInfo publicKey(KeyPair keys) {
        return SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
    }

    private static X500Name name(String commonName) {
        return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
    }
}
