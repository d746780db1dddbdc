package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.bouncycastle.asn1.x509.Extension.basicConstraints;
import static org.bouncycastle.asn1.x509.Extension.extendedKeyUsage;
import static org.bouncycastle.asn1.x509.Extension.keyUsage;
import static org.bouncycastle.asn1.x509.Extension.nameConstraints;
import static org.bouncycastle.asn1.x509.Extension.policyConstraints;
import static org.bouncycastle.asn1.x509.Extension.subjectAlternativeName;

import io.balsa.tls.TlsPolicy.AllowedNames;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyConstraints;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.security.auth.x500.X500Principal;

/// Balsa accepts the chains that Go's `crypto/tls` and `crypto/x509` accept, and no others.
class GoParityTest {
    /// Whether Go 1.26 accepts it, and a chain from the trusted CA down, each with its traits.
    static final String CHAINS =
            """
            true,  ca > leaf
            true,  ca > ca > ca > leaf
            false, ca > leaf expired
            false, ca > leaf future
            false, ca > ca expired > leaf
            false, ca expired > leaf
            false, ca future > leaf
            true,  leaf
            false, leaf expired
            false, leaf usage=email
            false, ca > leaf forged
            false, ca > ca forged > leaf
            false, leaf > leaf
            false, ca > leaf > leaf
            false, bare > leaf
            false, ca > bare > leaf
            true,  v1 > v1
            false, ca > v1 > leaf
            false, ca encipher > leaf
            false, ca > ca encipher > leaf
            true,  ca > leaf encipher
            true,  ca > ca
            true,  ca length=0 > leaf
            true,  ca length=1 > ca length=0 > leaf
            false, ca length=0 > ca > leaf
            false, ca > ca length=0 > ca > leaf
            true,  ca usage=any > ca usage=tls > leaf usage=any
            false, ca > leaf usage=email
            false, ca > ca usage=email > leaf usage=tls
            false, ca usage=email > leaf usage=tls
            true,  ca > leaf netscape
            false, ca > leaf critical
            false, ca > ca critical > leaf
            false, ca critical > leaf
            true,  ca permit=example.org > leaf san=a.example.org
            false, ca permit=example.org > leaf san=a.example.com
            false, ca permit=example.org > leaf san=badexample.org
            false, ca permit=example.org > ca > leaf san=a.example.com
            false, ca > ca permit=example.org > leaf san=a.example.com
            true,  ca > ca permit=.example.org > leaf san=a.example.org
            true,  ca > ca permit=example.org > leaf
            false, ca exclude=example.org > leaf san=a.example.org
            false, ca exclude=a.example.org > leaf san=*.example.org
            false, ca exclude= > leaf san=a.example.org
            true,  ca permit=10.0.0.0/8 > leaf san=10.0.0.1
            false, ca permit=10.0.0.0/8 > leaf san=11.0.0.1
            false, ca permit=O=others > leaf
            false, ca > ca policy > leaf
            true,  ca rsa=1024 > leaf
            false, ca rsa=512 > leaf
            false, ca > leaf rsa=512
            false, ca > leaf huge
            true,  ca rsa=1024 > leaf signed=SHA256withRSAandMGF1
            false, ca rsa=1024 > leaf signed=SHA1withRSAandMGF1
            false, ca rsa=1024 > leaf signed=MD5withRSA
            false, ca > leaf signed=SHA1withECDSA
            false, ca > leaf signed=SHA224withECDSA
            false, ca > ca signed=SHA1withECDSA > leaf
            true,  ca signed=SHA1withECDSA > leaf
            """;

    private static final Provider SIGNATURES = new BouncyCastleProvider();

    private record Issued(X509Certificate certificate, KeyPair keys) {}

    @ParameterizedTest
    @CsvSource(textBlock = CHAINS)
    void agreesWithGoOnClientsAndServers(boolean isAccepted, String description) throws Exception {
        var chain = chain(description);
        var verifier = CertificateVerifier.of(List.of(chain.getLast()), AllowedNames.ANY);

        // The trusted CA may be presented too.
        for (var size : List.of(Math.max(1, chain.size() - 1), chain.size())) {
            var presented = chain.subList(0, size).toArray(X509Certificate[]::new);
            var ofClient = catchThrowable(() -> verifier.checkClientTrusted(presented, "UNKNOWN"));
            var ofServer = catchThrowable(() -> verifier.checkServerTrusted(presented, "UNKNOWN"));

            assertThat(new Throwable[] {ofClient, ofServer})
                    .as(description)
                    .allMatch(each ->
                            isAccepted ? each == null : each instanceof CertificateException);
        }
    }

    /// The leaf comes first.
    static List<X509Certificate> chain(String description) throws Exception {
        var chain = new ArrayList<Issued>();
        for (var link : description.split(" > ", -1)) {
            var traits = new HashMap<String, String>();
            for (var trait : link.split(" ", -1)) {
                traits.put(trait.split("=", 2)[0], trait.substring(trait.indexOf('=') + 1));
            }
            chain.addFirst(issue(traits, chain));
        }
        return chain.stream().map(Issued::certificate).toList();
    }

    private static Issued issue(Map<String, String> traits, List<Issued> above) throws Exception {
        var keys = keys(traits);
        var subject = new X500Principal("CN=name" + above.size());
        var issuer =
                above.isEmpty() ? subject : above.getFirst().certificate.getSubjectX500Principal();
        var key =
                (above.isEmpty() || traits.containsKey("forged") ? keys : above.getFirst().keys)
                        .getPrivate();
        var usual = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
        var signers = new JcaContentSignerBuilder(traits.getOrDefault("signed", usual));
        var signer = signers.setProvider(SIGNATURES).build(key);
        var days = traits.containsKey("expired") ? -3 : traits.containsKey("future") ? 1 : -1;
        var from = Date.from(Instant.now().plus(Duration.ofDays(days)));
        var to = Date.from(Instant.now().plus(Duration.ofDays(days + 2L)));
        var serial = BigInteger.ONE;
        var holder =
                traits.containsKey("v1")
                        ? new JcaX509v1CertificateBuilder(
                                        issuer, serial, from, to, subject, keys.getPublic())
                                .build(signer)
                        : extend(
                                        new JcaX509v3CertificateBuilder(
                                                issuer,
                                                serial,
                                                from,
                                                to,
                                                subject,
                                                keys.getPublic()),
                                        traits)
                                .build(signer);
        return new Issued(new JcaX509CertificateConverter().getCertificate(holder), keys);
    }

    private static KeyPair keys(Map<String, String> traits) throws Exception {
        var bits = traits.get("rsa");
        var generator = KeyPairGenerator.getInstance(bits == null ? "EC" : "RSA");
        generator.initialize(bits == null ? 256 : Integer.parseInt(bits));
        var keys = generator.generateKeyPair();
        var huge = new RSAPublicKeySpec(BigInteger.ONE.setBit(9_000), RSAKeyGenParameterSpec.F4);
        return traits.containsKey("huge")
                ? new KeyPair(KeyFactory.getInstance("RSA").generatePublic(huge), keys.getPrivate())
                : keys;
    }

    private static JcaX509v3CertificateBuilder extend(
            JcaX509v3CertificateBuilder builder, Map<String, String> traits) throws Exception {
        var extensions = new HashMap<ASN1ObjectIdentifier, ASN1Encodable>();
        if (!traits.containsKey("bare")) {
            extensions.put(basicConstraints, new BasicConstraints(traits.containsKey("ca")));
        }
        traits.forEach((trait, value) -> {
            switch (trait) {
                case "length" ->
                        extensions.put(
                                basicConstraints, new BasicConstraints(Integer.parseInt(value)));
                case "encipher" -> extensions.put(keyUsage, new KeyUsage(KeyUsage.keyEncipherment));
                case "usage" -> extensions.put(extendedKeyUsage, usage(value));
                case "critical" ->
                        extensions.put(new ASN1ObjectIdentifier("1.2.3"), DERNull.INSTANCE);
                case "san" -> extensions.put(subjectAlternativeName, new GeneralNames(name(value)));
                case "permit" ->
                        extensions.put(nameConstraints, new NameConstraints(subtree(value), null));
                case "exclude" ->
                        extensions.put(nameConstraints, new NameConstraints(null, subtree(value)));
                case "policy" ->
                        extensions.put(
                                policyConstraints, new PolicyConstraints(BigInteger.ZERO, null));
                default -> {}
            }
        });
        for (var extension : extensions.entrySet()) {
            builder.addExtension(extension.getKey(), true, extension.getValue());
        }
        if (traits.containsKey("netscape")) {
            var type = new NetscapeCertType(NetscapeCertType.sslServer);
            builder.addExtension(MiscObjectIdentifiers.netscapeCertType, false, type);
        }
        return builder;
    }

    private static ExtendedKeyUsage usage(String kind) {
        return switch (kind) {
            case "any" -> new ExtendedKeyUsage(KeyPurposeId.anyExtendedKeyUsage);
            case "email" -> new ExtendedKeyUsage(KeyPurposeId.id_kp_emailProtection);
            default ->
                    new ExtendedKeyUsage(
                            new KeyPurposeId[] {
                                KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth
                            });
        };
    }

    private static GeneralSubtree[] subtree(String base) {
        return new GeneralSubtree[] {new GeneralSubtree(name(base))};
    }

    private static GeneralName name(String name) {
        var kind = name.matches("\\d.*") ? GeneralName.iPAddress : GeneralName.dNSName;
        return new GeneralName(name.contains("=") ? GeneralName.directoryName : kind, name);
    }
}
