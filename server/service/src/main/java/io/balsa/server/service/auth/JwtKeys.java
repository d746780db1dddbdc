package io.balsa.server.service.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.auth0.jwt.algorithms.Algorithm;
import com.auth0.jwt.exceptions.SignatureGenerationException;
import com.auth0.jwt.exceptions.SignatureVerificationException;
import com.auth0.jwt.interfaces.DecodedJWT;

import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;

/// The operator's keys for [JwtTokens], with the method that uses them.
public final class JwtKeys {
    private final Algorithm algorithm;
    private final boolean canSign;

    /// The signing methods of RFC 7518 §3.1 and RFC 8037: all that etcd has.
    public enum Method {
        HS256,
        HS384,
        HS512,
        RS256,
        RS384,
        RS512,
        PS256,
        PS384,
        PS512,
        ES256,
        ES384,
        ES512,
        EDDSA;

        /// Whether it uses a shared secret, and not a private and a public key.
        public boolean isSymmetric() {
            return this == HS256 || this == HS384 || this == HS512;
        }
    }

    private JwtKeys(Algorithm algorithm, boolean canSign) {
        this.algorithm = algorithm;
        this.canSign = canSign;
    }

    /// The key of a symmetric method.
    public static JwtKeys of(Method method, byte[] secret) {
        return new JwtKeys(
                switch (method) {
                    case HS256 -> Algorithm.HMAC256(secret);
                    case HS384 -> Algorithm.HMAC384(secret);
                    case HS512 -> Algorithm.HMAC512(secret);
                    default -> throw new IllegalArgumentException(method + " is not symmetric");
                },
                true);
    }

    /// The keys of an asymmetric method.
    ///
    /// @param signing belongs to `verifying`; null to only verify tokens
    /// @throws InvalidKeyException if they are not of the type that the method needs
    public static JwtKeys of(Method method, PublicKey verifying, @Nullable PrivateKey signing)
            throws InvalidKeyException {
        var algorithm =
                switch (verifying) {
                    case RSAPublicKey rsa -> rsa(method, rsa, (RSAPrivateKey) signing);
                    case ECPublicKey ec -> ecdsa(method, ec, (ECPrivateKey) signing);
                    case EdECPublicKey _ when method == Method.EDDSA ->
                            new EdDsa(verifying, signing);
                    default -> null;
                };
        if (algorithm == null) {
            throw new InvalidKeyException(
                    ("%s does not work with this %s key: RS… and PS… need RSA, ES256, ES384 and"
                                    + " ES512 need P-256, P-384 and P-521, and EdDSA needs Ed25519")
                            .formatted(method, verifying.getAlgorithm()));
        }
        return new JwtKeys(algorithm, signing != null);
    }

    private static @Nullable Algorithm rsa(
            Method method, RSAPublicKey verifying, @Nullable RSAPrivateKey signing) {
        return switch (method) {
            case RS256 -> Algorithm.RSA256(verifying, signing);
            case RS384 -> Algorithm.RSA384(verifying, signing);
            case RS512 -> Algorithm.RSA512(verifying, signing);
            case PS256 -> Algorithm.RSA256PSS(verifying, signing);
            case PS384 -> Algorithm.RSA384PSS(verifying, signing);
            case PS512 -> Algorithm.RSA512PSS(verifying, signing);
            default -> null;
        };
    }

    private static @Nullable Algorithm ecdsa(
            Method method, ECPublicKey verifying, @Nullable ECPrivateKey signing) {
        var bits = verifying.getParams().getCurve().getField().getFieldSize();
        return switch (method) {
            case ES256 -> bits == 256 ? Algorithm.ECDSA256(verifying, signing) : null;
            case ES384 -> bits == 384 ? Algorithm.ECDSA384(verifying, signing) : null;
            case ES512 -> bits == 521 ? Algorithm.ECDSA512(verifying, signing) : null;
            default -> null;
        };
    }

    Algorithm algorithm() {
        return algorithm;
    }

    boolean isSymmetric() {
        return algorithm.getName().startsWith("HS");
    }

    boolean canSign() {
        return canSign;
    }

    /// The one method that the library lacks, by the JDK's implementation.
    private static final class EdDsa extends Algorithm {
        private static final String CURVE = "Ed25519";

        private final PublicKey verifying;
        private final @Nullable PrivateKey signing;

        EdDsa(PublicKey verifying, @Nullable PrivateKey signing) {
            super("EdDSA", CURVE);
            this.verifying = verifying;
            this.signing = signing;
        }

        @Override
        public byte[] sign(byte[] content) {
            try {
                var signature = Signature.getInstance(CURVE);
                signature.initSign(signing);
                signature.update(content);
                return signature.sign();
            } catch (GeneralSecurityException failure) {
                throw new SignatureGenerationException(this, failure);
            }
        }

        @Override
        public void verify(DecodedJWT token) {
            try {
                var signature = Signature.getInstance(CURVE);
                signature.initVerify(verifying);
                signature.update((token.getHeader() + "." + token.getPayload()).getBytes(US_ASCII));
                if (!signature.verify(Base64.getUrlDecoder().decode(token.getSignature()))) {
                    throw new SignatureException("the signature does not match");
                }
            } catch (GeneralSecurityException failure) {
                throw new SignatureVerificationException(this, failure);
            }
        }
    }
}
