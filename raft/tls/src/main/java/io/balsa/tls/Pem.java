package io.balsa.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// Reads certificates and keys in PEM form (RFC 7468).
final class Pem {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

    private static final List<String> ALGORITHMS = List.of("EC", "RSA");

    private Pem() {}

    /// All certificates in `bytes`, in order.
    static List<X509Certificate> certificates(byte[] bytes) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(bytes))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    /// The first key in `bytes`. It must be PKCS #8 (RFC 7468 §10), for RSA or an elliptic curve.
    ///
    /// @throws InvalidKeySpecException when there is none
    static PrivateKey key(byte[] bytes) throws GeneralSecurityException {
        var found = KEY.matcher(new String(bytes, US_ASCII));
        if (!found.find()) {
            throw new InvalidKeySpecException("no complete PRIVATE KEY block");
        }
        var spec = new PKCS8EncodedKeySpec(decoded(found.group(1)));
        for (var algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(spec);
            } catch (InvalidKeySpecException other) {
                // Try the next algorithm.
            }
        }
        throw new InvalidKeySpecException("none of " + ALGORITHMS);
    }

    private static byte[] decoded(String lines) throws InvalidKeySpecException {
        try {
            return Base64.getMimeDecoder().decode(lines);
        } catch (IllegalArgumentException invalid) {
            throw new InvalidKeySpecException(invalid);
        }
    }
}
