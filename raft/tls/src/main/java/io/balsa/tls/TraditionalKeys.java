package io.balsa.tls;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

import java.io.IOException;

/// Converts keys in PKCS #1 and SEC 1, which kubeadm and cfssl write, to the formats that the JDK
/// reads. Invalid input causes an [IllegalArgumentException].
///
/// It is a class of its own so that Bouncy Castle is loaded only when such a key is met. No
/// provider is registered, and all cryptography remains the JDK's.
final class TraditionalKeys {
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
