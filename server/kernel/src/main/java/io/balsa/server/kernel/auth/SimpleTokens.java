package io.balsa.server.kernel.auth;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthState.TokenExpiry;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.auth.TokenExtensions;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.command.Command.ExtendTokens;
import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// Tokens that expire one TTL after their last use, like etcd's `simple` tokens.
///
/// They are JSON Web Tokens (RFC 7519), signed with a key that all members share, so a login writes
/// nothing. A token is valid until the latest of three times:
///
/// - its own `exp` claim;
/// - one TTL after its last use at this member. A request only updates a field in the cache;
/// - its extension in the replicated state, which other members and restarted ones rely on. A
///   member proposes one only when less than half of the TTL is left, so a token in constant use
///   costs two records in the log per TTL, and one that is used briefly costs none.
final class SimpleTokens implements UserTokens {
    private static final String ID = "jti";
    private static final String EXPIRY = "exp";
    private static final String NAME = "username";
    private static final String REVISION = "revision";

    private static final long RESOLUTION_MILLIS_MAX = 1_000;
    private static final int EXTENSIONS_PER_ENTRY = 1_000;
    private static final int EVICTED_AT_ONCE = TokenExtensions.TOKENS_MAX / 10;

    /// Only tokens that this cluster has signed are cached.
    private final Map<String, CachedToken> verified = new ConcurrentHashMap<>();

    /// The number of open calls, by token.
    private final Map<String, Integer> held = new ConcurrentHashMap<>();

    private final long ttlMillis;
    private final long resolutionMillis;
    private final InstantSource clock;
    private final RandomGenerator random;

    /// Times are in epoch milliseconds.
    private static final class CachedToken {
        /// The key that the token was verified with.
        final Bytes key;

        final Principal.User user;
        final long id;
        final long claimedExpiry;
        volatile long localExpiry;

        CachedToken(Bytes key, Principal.User user, TokenExpiry claimed) {
            this.key = key;
            this.user = user;
            this.id = claimed.token();
            this.claimedExpiry = claimed.epochMillis();
            this.localExpiry = claimedExpiry;
        }

        /// When it expires at a member that has not seen it.
        long sharedExpiry(AuthState state) {
            return Math.max(claimedExpiry, state.tokenExtensions().expiryOf(id));
        }

        boolean hasExpired(AuthState state, long now) {
            return localExpiry <= now && sharedExpiry(state) <= now;
        }
    }

    SimpleTokens(Duration ttl, InstantSource clock, RandomGenerator random) {
        this.random = random;
        this.ttlMillis = ttl.toMillis();
        this.resolutionMillis = Math.min(RESOLUTION_MILLIS_MAX, ttlMillis / 8);
        this.clock = clock;
    }

    Duration ttl() {
        return Duration.ofMillis(ttlMillis);
    }

    /// Uses of a token that are closer together count as one.
    Duration resolution() {
        return Duration.ofMillis(resolutionMillis);
    }

    @Override
    public boolean canCreate() {
        return true;
    }

    @Override
    public String create(AuthState state, User user) {
        var seconds = Math.ceilDiv(expiryAfterUse(clock.millis()), 1_000);
        var id = Long.toString(random.nextLong());
        var revision = user.passwordRevision();
        return keys(state)
                .sign(Map.of(ID, id, NAME, user.name(), REVISION, revision, EXPIRY, seconds));
    }

    private long expiryAfterUse(long now) {
        return now + ttlMillis + resolutionMillis;
    }

    @Override
    public Principal.@Nullable User user(
            AuthState state, String token, @Nullable SocketAddress client) {
        var known = verified.get(token);
        if (known == null || !known.key.equals(state.tokenKey())) {
            known = verify(state, token);
        }
        var now = clock.millis();
        if (known == null || known.hasExpired(state, now) || !state.isCurrent(known.user)) {
            return null;
        }
        if (known.localExpiry < now + ttlMillis) {
            known.localExpiry = expiryAfterUse(now);
        }
        return known.user;
    }

    private @Nullable CachedToken verify(AuthState state, String token) {
        if (state.tokenKey().isEmpty() || !keys(state).hasSigned(token)) {
            return null;
        }
        var claims = keys(state).claims(token);
        if (!(claims.get(ID) instanceof String id
                && claims.get(NAME) instanceof String name
                && claims.get(REVISION) instanceof Long revision
                && claims.get(EXPIRY) instanceof Long seconds)) {
            return null;
        }
        var user = new Principal.User(name, revision);
        var expiry = new TokenExpiry(Long.parseLong(id), seconds * 1_000);
        if (verified.size() >= TokenExtensions.TOKENS_MAX) {
            evict();
        }
        var known = new CachedToken(state.tokenKey(), user, expiry);
        verified.put(token, known);
        return known;
    }

    /// Eviction loses the uses that are not replicated yet. It takes the least recently used tokens
    /// of the users who have the most, so that no user can shorten the tokens of others.
    private void evict() {
        record Candidate(String token, int tokensOfUser, long expiry) {}
        var counts = new HashMap<String, Integer>();
        verified.values().forEach(known -> counts.merge(known.user.name(), 1, Integer::sum));
        var candidates = new ArrayList<Candidate>();
        verified.forEach((token, known) -> {
            var count = counts.getOrDefault(known.user.name(), 0);
            candidates.add(new Candidate(token, count, known.localExpiry));
        });
        candidates.sort(
                Comparator.comparingInt(Candidate::tokensOfUser)
                        .reversed()
                        .thenComparingLong(Candidate::expiry));
        candidates.stream().limit(EVICTED_AT_ONCE).forEach(each -> verified.remove(each.token()));
    }

    private static JwtKeys keys(AuthState state) {
        return JwtKeys.of(JwtKeys.Method.HS256, state.tokenKey().toArray());
    }

    @Override
    public Runnable hold(String token) {
        held.merge(token, 1, Integer::sum);
        return () -> held.computeIfPresent(token, (_, calls) -> calls == 1 ? null : calls - 1);
    }

    /// Uses the tokens of all open calls.
    void useHeld(AuthState state) {
        held.keySet().forEach(token -> user(state, token, null));
    }

    /// The uses that the other members must learn of now; null if there are none. Also forgets the
    /// tokens that have expired.
    @Nullable ExtendTokens dueExtensions(AuthState state) {
        var now = clock.millis();
        verified.values().removeIf(known -> known.hasExpired(state, now));
        var due = new ArrayList<TokenExpiry>();
        for (var known : verified.values()) {
            var shared = known.sharedExpiry(state);
            var isDue = known.localExpiry > shared && shared - now < ttlMillis / 2;
            if (isDue && due.size() < EXTENSIONS_PER_ENTRY) {
                due.add(new TokenExpiry(known.id, known.localExpiry));
            }
        }
        return due.isEmpty() ? null : new ExtendTokens(now, due);
    }
}
