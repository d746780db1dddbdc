package io.balsa.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// Reads certificates and keys in PEM form (RFC 7468). Text and blocks of other kinds are skipped,
/// so one file may hold a key, its `EC PARAMETERS` and its certificates.
///
/// Keys may be RSA, EC or Ed25519. An exception's message is written to follow the file's name.
public final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*+(?:-[^-]++)*+)-----END \\1-----");

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

    private Pem() {}

    private record Block(String label, String text) {
        /// @throws IllegalArgumentException if the text is not Base64
        byte[] der() {
            return Base64.getMimeDecoder().decode(text);
        }

        boolean isEncrypted() {
            return label.startsWith("ENCRYPTED") || text.contains("Proc-Type: 4,ENCRYPTED");
        }
    }

    private interface KeyDecoder<K> {
        K decode(KeyFactory factory) throws InvalidKeySpecException;
    }

    /// All certificates in `pem`, in order.
    ///
    /// @throws CertificateException if one is corrupt
    public static List<X509Certificate> certificates(byte[] pem) throws CertificateException {
        var certificates = new ArrayList<X509Certificate>();
        for (var block : blocks(pem, CERTIFICATE)) {
            certificates.add(certificate(certificateBytes(block)));
        }
        return List.copyOf(certificates);
    }

    /// Like [#certificates], for a chain that is only presented to others, and so needs no names.
    static List<X509Certificate> presentedCertificates(byte[] pem) throws CertificateException {
        var certificates = new ArrayList<X509Certificate>();
        for (var block : blocks(pem, CERTIFICATE)) {
            var der = certificateBytes(block);
            try {
                certificates.add(certificate(der));
            } catch (CertificateException unreadable) {
                certificates.add(new UnnamedCertificate(der));
            }
        }
        return List.copyOf(certificates);
    }

    /// The first private key in `pem`, in PKCS #8, PKCS #1 or SEC 1.
    ///
    /// @throws InvalidKeySpecException if there is none, or it is encrypted or corrupt
    public static PrivateKey privateKey(byte[] pem) throws InvalidKeySpecException {
        var block = first(blocks(pem, ".*PRIVATE KEY"), "private key", "PRIVATE KEY");
        if (block.isEncrypted()) {
            throw new InvalidKeySpecException(
                    "is encrypted, but an unencrypted key is required: decrypt it with"
                            + " openssl pkey");
        }
        try {
            return privateKey(block);
        } catch (IllegalArgumentException corrupt) {
            throw unusable(corrupt);
        }
    }

    /// Like Go, this goes by the content and not by the label, which some tools get wrong.
    private static PrivateKey privateKey(Block block) throws InvalidKeySpecException {
        try {
            return fromPkcs8(block.der());
        } catch (InvalidKeySpecException other) {
            return fromPkcs8(TraditionalKeys.toPkcs8(block.der()));
        }
    }

    private static PrivateKey fromPkcs8(byte[] der) throws InvalidKeySpecException {
        return decode(factory -> factory.generatePrivate(new PKCS8EncodedKeySpec(der)));
    }

    /// The first public key in `pem`: in X.509's format, in PKCS #1, or in a certificate.
    ///
    /// @throws InvalidKeySpecException if there is none, or it is corrupt
    public static PublicKey publicKey(byte[] pem) throws InvalidKeySpecException {
        var block = first(blocks(pem, ".*PUBLIC KEY|" + CERTIFICATE), "public key", "PUBLIC KEY");
        try {
            return switch (block.label) {
                case CERTIFICATE -> certificate(certificateBytes(block)).getPublicKey();
                case "RSA PUBLIC KEY" -> fromX509(TraditionalKeys.toX509(block.der()));
                default -> fromX509(block.der());
            };
        } catch (CertificateException | IllegalArgumentException corrupt) {
            throw unusable(corrupt);
        }
    }

    /// The public key that belongs to a private one.
    ///
    /// @throws InvalidKeySpecException if the key is corrupt
    public static PublicKey publicKeyOf(PrivateKey key) throws InvalidKeySpecException {
        try {
            return fromX509(PublicKeys.derive(key.getEncoded()));
        } catch (IllegalArgumentException corrupt) {
            throw unusable(corrupt);
        }
    }

    private static PublicKey fromX509(byte[] der) throws InvalidKeySpecException {
        return decode(factory -> factory.generatePublic(new X509EncodedKeySpec(der)));
    }

    private static byte[] certificateBytes(Block block) throws CertificateException {
        try {
            return block.der();
        } catch (IllegalArgumentException corrupt) {
            throw new CertificateException(corrupt);
        }
    }

    static X509Certificate certificate(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der));
    }

    private static List<Block> blocks(byte[] pem, String labels) {
        return BLOCK.matcher(new String(pem, US_ASCII))
                .results()
                .map(found -> new Block(found.group(1), found.group(2)))
                .filter(block -> block.label.matches(labels))
                .toList();
    }

    private static Block first(List<Block> blocks, String what, String label)
            throws InvalidKeySpecException {
        if (blocks.isEmpty()) {
            throw new InvalidKeySpecException(
                    "contains no PEM %s: it should have a line such as -----BEGIN %s-----"
                            .formatted(what, label));
        }
        return blocks.get(0);
    }

    private static <K> K decode(KeyDecoder<K> decoder) throws InvalidKeySpecException {
        var failures = new GeneralSecurityException("none of " + ALGORITHMS);
        for (var algorithm : ALGORITHMS) {
            try {
                return decoder.decode(KeyFactory.getInstance(algorithm));
            } catch (InvalidKeySpecException | NoSuchAlgorithmException other) {
                failures.addSuppressed(other);
            }
        }
        throw unusable(failures);
    }

    private static InvalidKeySpecException unusable(Exception cause) {
        return new InvalidKeySpecException(
                "is not an RSA, EC or Ed25519 key, or is corrupt: generate a new one", cause);
    }

    /// Derives public keys from private ones, which the JDK cannot do. Like [TraditionalKeys], it
    /// is a class of its own, so that Bouncy Castle is loaded only when it is needed.
    static final class PublicKeys {
        private PublicKeys() {}

        /// The public key, in X.509's format.
        ///
        /// @throws IllegalArgumentException if the private key is corrupt or of an unknown type
        static byte[] derive(byte[] pkcs8) {
            try {
                var key = derive(PrivateKeyFactory.createKey(pkcs8));
                return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(key).getEncoded();
            } catch (IOException corrupt) {
                throw new IllegalArgumentException(corrupt);
            }
        }

        private static AsymmetricKeyParameter derive(AsymmetricKeyParameter key) {
            if (key instanceof RSAPrivateCrtKeyParameters rsa) {
                return new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
            }
            if (key instanceof ECPrivateKeyParameters ec) {
                var curve = ec.getParameters();
                return new ECPublicKeyParameters(curve.getG().multiply(ec.getD()), curve);
            }
            if (key instanceof Ed25519PrivateKeyParameters edwards) {
                return edwards.generatePublicKey();
            }
            throw new IllegalArgumentException("unknown type of key");
        }
    }

    /// Converts keys in PKCS #1 and SEC 1, which kubeadm and cfssl write, to the formats that the
    /// JDK reads. Invalid input causes an [IllegalArgumentException].
    ///
    /// It is a class of its own so that Bouncy Castle is loaded only when such a key is met. No
    /// provider is registered, and all cryptography remains the JDK's.
    static final class TraditionalKeys {
        private static final AlgorithmIdentifier RSA =
                new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);

        private TraditionalKeys() {}

        /// @param der a private key in PKCS #1 or SEC 1
        static byte[] toPkcs8(byte[] der) {
            try {
                var key = ASN1Sequence.getInstance(der);
                return new PrivateKeyInfo(algorithm(key), key).getEncoded();
            } catch (IOException | RuntimeException corrupt) {
                throw new IllegalArgumentException(corrupt);
            }
        }

        /// After the version, SEC 1 has an octet string and PKCS #1 an integer.
        private static AlgorithmIdentifier algorithm(ASN1Sequence key) {
            if (key.getObjectAt(1) instanceof ASN1OctetString) {
                var curve = ECPrivateKey.getInstance(key).getParametersObject();
                return new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve);
            }
            return RSA;
        }

        /// @param der a public key in PKCS #1
        static byte[] toX509(byte[] der) {
            try {
                return new SubjectPublicKeyInfo(RSA, der).getEncoded();
            } catch (IOException corrupt) {
                throw new IllegalArgumentException(corrupt);
            }
        }
    }
}
