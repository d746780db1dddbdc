package io.balsa.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.auth0.jwt.JWT;
import com.auth0.jwt.JWTVerifier;
import com.auth0.jwt.algorithms.Algorithm;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// Issues and verifies the tokens of logged-in users.
///
/// They are JSON Web Tokens (RFC 7519), signed with a key that all members share, so any member can
/// verify any other's tokens without keeping state. Clients log in again when a token expires.
public final class UserTokens {
    /// As in etcd.
    private static final Duration TTL = Duration.ofMinutes(5);

    private static final int KEY_BYTES = 32;

    private static final String NAME = "username";
    private static final String REVISION = "revision";

    /// Only valid tokens are cached, each for at most [#TTL].
    private static final int CACHE_SIZE_MAX = 10_000;

    private final Map<String, CachedToken> verified = new ConcurrentHashMap<>();
    private final Clock clock;
    private final RandomGenerator random;

    /// @param key the key that the token was verified with
    private record CachedToken(Bytes key, Principal.User user, long expiryMillis) {}

    /// @param random must be cryptographically secure
    public UserTokens(InstantSource clock, RandomGenerator random) {
        this.clock = clock.withZone(ZoneOffset.UTC);
        this.random = random;
    }

    /// A random key to sign tokens with.
    public Bytes newKey() {
        var key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Bytes.owning(key);
    }

    /// A new token for a user whose password has been verified. `state` must have a signing key.
    public String create(AuthState state, User user) {
        return JWT.create()
                .withClaim(NAME, user.name())
                .withClaim(REVISION, user.passwordRevision())
                .withExpiresAt(clock.instant().plus(TTL))
                .sign(algorithm(state));
    }

    /// The user of a token. Null if this cluster did not issue the token, if it has expired, or if
    /// the user has since been deleted or changed password.
    public Principal.@Nullable User user(AuthState state, String token) {
        var known = verified.get(token);
        if (known == null || !known.key.equals(state.tokenKey())) {
            known = verify(state, token);
        }
        if (known == null || known.expiryMillis <= clock.millis()) {
            verified.remove(token);
            return null;
        }
        return state.isCurrent(known.user) ? known.user : null;
    }

    private @Nullable CachedToken verify(AuthState state, String token) {
        if (state.tokenKey().isEmpty() || !isSigned(state, token)) {
            return null;
        }
        try {
            var verification = (JWTVerifier.BaseVerification) JWT.require(algorithm(state));
            var content = verification.build(clock).verify(token);
            var name = content.getClaim(NAME).asString();
            var revision = content.getClaim(REVISION).asLong();
            if (name == null || revision == null || revision == Principal.User.ANY_PASSWORD) {
                return null;
            }
            var end = content.getExpiresAtAsInstant().toEpochMilli();
            var known = new CachedToken(state.tokenKey(), new Principal.User(name, revision), end);
            if (verified.size() >= CACHE_SIZE_MAX) {
                verified.clear();
            }
            verified.put(token, known);
            return known;
        } catch (RuntimeException _) {
            // The library throws more than the one exception that it declares.
            return null;
        }
    }

    /// The library would parse a token's JSON before verifying its signature.
    private static boolean isSigned(AuthState state, String token) {
        var dot = token.lastIndexOf('.');
        var signature = algorithm(state).sign(token.substring(0, Math.max(0, dot)).getBytes(UTF_8));
        return MessageDigest.isEqual(
                Base64.getUrlEncoder().withoutPadding().encode(signature),
                token.substring(dot + 1).getBytes(UTF_8));
    }

    private static Algorithm algorithm(AuthState state) {
        return Algorithm.HMAC256(state.tokenKey().toArray());
    }
}
