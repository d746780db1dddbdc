package io.balsa.server.kernel.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import org.jose4j.jca.ProviderContext;
import org.jose4j.json.JsonUtil;
import org.jose4j.jws.EcdsaUsingShaAlgorithm;
import org.jose4j.jws.EdDsaAlgorithm;
import org.jose4j.jws.HmacUsingShaAlgorithm;
import org.jose4j.jws.JsonWebSignatureAlgorithm;
import org.jose4j.jws.RsaUsingShaAlgorithm;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/// Keys that sign and verify JSON Web Tokens (RFC 7519), with the method that uses them. A token
/// never chooses the method. Thread-safe.
public final class JwtKeys {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final ProviderContext PROVIDERS = new ProviderContext();

    private final JsonWebSignatureAlgorithm algorithm;
    private final Key verifying;
    private final @Nullable Key signing;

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

    private JwtKeys(Method method, Key verifying, @Nullable Key signing) {
        this.algorithm =
                switch (method) {
                    case HS256 -> new HmacUsingShaAlgorithm.HmacSha256();
                    case HS384 -> new HmacUsingShaAlgorithm.HmacSha384();
                    case HS512 -> new HmacUsingShaAlgorithm.HmacSha512();
                    case RS256 -> new RsaUsingShaAlgorithm.RsaSha256();
                    case RS384 -> new RsaUsingShaAlgorithm.RsaSha384();
                    case RS512 -> new RsaUsingShaAlgorithm.RsaSha512();
                    case PS256 -> new RsaUsingShaAlgorithm.RsaPssSha256();
                    case PS384 -> new RsaUsingShaAlgorithm.RsaPssSha384();
                    case PS512 -> new RsaUsingShaAlgorithm.RsaPssSha512();
                    case ES256 -> new EcdsaUsingShaAlgorithm.EcdsaP256UsingSha256();
                    case ES384 -> new EcdsaUsingShaAlgorithm.EcdsaP384UsingSha384();
                    case ES512 -> new EcdsaUsingShaAlgorithm.EcdsaP521UsingSha512();
                    case EDDSA -> new EdDsaAlgorithm();
                };
        this.verifying = verifying;
        this.signing = signing;
    }

    /// The key of a symmetric method.
    public static JwtKeys of(Method method, byte[] secret) {
        var key = new HmacKey(secret);
        return new JwtKeys(method, key, key);
    }

    /// The keys of an asymmetric method.
    ///
    /// @param signing belongs to `verifying`; null to only verify tokens
    /// @throws InvalidKeyException if they are not of the type that the method needs
    public static JwtKeys of(Method method, PublicKey verifying, @Nullable PrivateKey signing)
            throws InvalidKeyException {
        var fits =
                switch (method) {
                    case HS256, HS384, HS512 -> false;
                    case RS256, RS384, RS512, PS256, PS384, PS512 ->
                            verifying instanceof RSAPublicKey;
                    case ES256 -> hasCurve(verifying, 256);
                    case ES384 -> hasCurve(verifying, 384);
                    case ES512 -> hasCurve(verifying, 521);
                    case EDDSA ->
                            verifying instanceof EdECPublicKey key
                                    && key.getParams().getName().equals("Ed25519");
                };
        if (!fits) {
            throw new InvalidKeyException(
                    ("%s does not work with this %s key: RS… and PS… need RSA, ES256, ES384 and"
                                    + " ES512 need P-256, P-384 and P-521, and EdDSA needs Ed25519")
                            .formatted(method, verifying.getAlgorithm()));
        }
        return new JwtKeys(method, verifying, signing);
    }

    private static boolean hasCurve(PublicKey key, int bits) {
        return key instanceof ECPublicKey ec
                && ec.getParams().getCurve().getField().getFieldSize() == bits;
    }

    boolean isSymmetric() {
        return verifying instanceof HmacKey;
    }

    boolean canSign() {
        return signing != null;
    }

    /// A token with these claims.
    String sign(Map<String, ?> claims) {
        var header = Map.of("alg", algorithm.getAlgorithmIdentifier(), "typ", "JWT");
        var content = encode(header) + "." + encode(claims);
        try {
            var signer = algorithm.prepareForSign(requireNonNull(signing), PROVIDERS);
            var signature = algorithm.sign(signer, content.getBytes(UTF_8));
            return content + "." + BASE64.encodeToString(signature);
        } catch (JoseException failure) {
            throw new IllegalStateException("cannot sign a token", failure);
        }
    }

    /// Verifies the signature, and parses no JSON. Only one spelling of it is valid, because others
    /// would each miss a cache of tokens.
    boolean hasSigned(String token) {
        var dot = token.lastIndexOf('.');
        var content = token.substring(0, Math.max(0, dot)).getBytes(UTF_8);
        var spelling = token.substring(dot + 1);
        try {
            var signature = Base64.getUrlDecoder().decode(spelling);
            return BASE64.encodeToString(signature).equals(spelling)
                    && algorithm.verifySignature(signature, verifying, content, PROVIDERS);
        } catch (JoseException | RuntimeException _) {
            return false;
        }
    }

    /// The claims, unverified. There are none if the token is malformed or names another method.
    Map<String, Object> claims(String token) {
        var parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                            && algorithm
                                    .getAlgorithmIdentifier()
                                    .equals(decode(parts[0]).get("alg"))
                    ? decode(parts[1])
                    : Map.of();
        } catch (JoseException | RuntimeException _) {
            return Map.of();
        }
    }

    private static String encode(Map<String, ?> object) {
        return BASE64.encodeToString(JsonUtil.toJson(new TreeMap<>(object)).getBytes(UTF_8));
    }

    private static Map<String, Object> decode(String part) throws JoseException {
        return JsonUtil.parseJson(new String(Base64.getUrlDecoder().decode(part), UTF_8));
    }
}
