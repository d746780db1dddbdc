package io.balsa.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The tokens of users who have logged in.
///
/// They are JSON web tokens (RFC 7519), signed with a secret that all members share. So each member
/// knows those of all others, and keeps nothing for them. Clients log in again when a token is
/// over.
public final class UserTokens {
    /// As in etcd.
    private static final Duration LIFE = Duration.ofMinutes(5);

    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final String NAME = "username";
    private static final String REVISION = "revision";

    /// Only tokens that were made here are remembered, each for at most [#LIFE].
    private static final int REMEMBERED_MAX = 10_000;

    private final Map<String, Known> verified = new ConcurrentHashMap<>();
    private final Clock clock;

    /// @param key with which the token was verified
    private record Known(Bytes key, Principal.User user, long endMillis) {}

    public UserTokens() {
        this(Clock.systemUTC());
    }

    UserTokens(Clock clock) {
        this.clock = clock;
    }

    /// A random key to sign tokens with.
    public static Bytes newKey() {
        var key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return Bytes.owning(key);
    }

    /// A new token for a user who has proved to know the password. `state` must have a key.
    public String create(AuthState state, User user) {
        return JWT.create()
                .withClaim(NAME, user.name())
                .withClaim(REVISION, user.passwordRevision())
                .withExpiresAt(clock.instant().plus(LIFE))
                .sign(algorithm(state));
    }

    /// The user of a token. Null if the token was not made here or is over, or if the user was
    /// deleted or got another password since.
    public Principal.@Nullable User user(AuthState state, String token) {
        var known = verified.get(token);
        if (known == null || !known.key.equals(state.tokenKey())) {
            known = verify(state, token);
        }
        if (known == null || known.endMillis <= clock.millis()) {
            verified.remove(token);
            return null;
        }
        return state.isCurrent(known.user) ? known.user : null;
    }

    private @Nullable Known verify(AuthState state, String token) {
        if (state.tokenKey().isEmpty() || !isSigned(state, token)) {
            return null;
        }
        try {
            var content = JWT.require(algorithm(state)).build().verify(token);
            var name = content.getClaim(NAME).asString();
            var revision = content.getClaim(REVISION).asLong();
            if (name == null || revision == null || revision == Principal.User.ANY_PASSWORD) {
                return null;
            }
            var end = content.getExpiresAtAsInstant().toEpochMilli();
            var known = new Known(state.tokenKey(), new Principal.User(name, revision), end);
            if (verified.size() >= REMEMBERED_MAX) {
                verified.clear();
            }
            verified.put(token, known);
            return known;
        } catch (RuntimeException _) {
            // The library declares one exception, and throws others, too.
            return null;
        }
    }

    /// The library would parse the JSON of a token before it looks at the signature.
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
