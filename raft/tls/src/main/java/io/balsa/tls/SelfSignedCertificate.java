package io.balsa.tls;

import io.balsa.tls.PresentedCertificates.KeyedChain;
import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.balsa.tls.TlsFiles.Part;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;

/// A self-signed certificate. It provides encryption, but authenticates this process only to
/// clients that explicitly trust it.
///
/// @param hosts the host names and IP addresses for which it is valid; at least one
public record SelfSignedCertificate(List<String> hosts, Duration validity) {
    private static final AlgorithmIdentifier ALGORITHM =
            new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

    private static final int SERIAL_BITS = 127;

    /// It is valid from this long ago, for clients whose clocks are behind.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /// Copies the list.
    public SelfSignedCertificate {
        hosts = List.copyOf(hosts);
    }

    /// Generates `files`, unless they hold a certificate that is still valid. Only their owner can
    /// read them.
    public void writeIfUnusable(CertificateAndKey files) throws IOException {
        try {
            new TlsFiles(files, null).check();
        } catch (TlsException unusable) {
            try {
                var generated = generate();
                write(files.key(), "PRIVATE KEY", generated.key().getEncoded());
                write(files.certificate(), "CERTIFICATE", generated.chain().get(0).getEncoded());
            } catch (GeneralSecurityException broken) {
                throw new IOException(broken);
            }
        }
    }

    KeyedChain generate() throws GeneralSecurityException, IOException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        var keys = generator.generateKeyPair();
        var content = content(keys.getPublic());
        var signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate());
        signer.update(content.getEncoded());
        var signed =
                new DERSequence(
                        new ASN1Encodable[] {content, ALGORITHM, new DERBitString(signer.sign())});
        var certificate =
                (X509Certificate)
                        CertificateFactory.getInstance("X.509")
                                .generateCertificate(new ByteArrayInputStream(signed.getEncoded()));
        return new KeyedChain(Part.CERTIFICATE, List.of(certificate), keys.getPrivate());
    }

    private TBSCertificate content(PublicKey key) throws IOException {
        var name = new X500Name("O=balsa");
        var now = Instant.now();
        var names = hosts.stream().map(SelfSignedCertificate::name).toArray(GeneralName[]::new);
        var content = new V3TBSCertificateGenerator();
        content.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom())));
        content.setSignature(ALGORITHM);
        content.setIssuer(name);
        content.setSubject(name);
        content.setStartDate(new Time(Date.from(now.minus(CLOCK_SKEW))));
        content.setEndDate(new Time(Date.from(now.plus(validity))));
        content.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        content.setExtensions(
                new Extensions(
                        Extension.create(
                                Extension.subjectAlternativeName, false, new GeneralNames(names))));
        return content.generateTBSCertificate();
    }

    private static GeneralName name(String host) {
        return new GeneralName(
                CertificateNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName,
                host);
    }

    /// A temporary file is created readable only for its owner.
    private static void write(Path file, String label, byte[] der) throws IOException {
        var directory = Files.createDirectories(file.toAbsolutePath().getParent());
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        var unfinished = Files.createTempFile(directory, null, null);
        Files.writeString(
                unfinished,
                "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label));
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
