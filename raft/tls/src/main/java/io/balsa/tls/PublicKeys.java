package io.balsa.tls;

import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;

import java.io.IOException;

/// Derives public keys from private ones, which the JDK cannot do. Like [TraditionalKeys], it loads
/// Bouncy Castle only when it is needed.
final class PublicKeys {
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
