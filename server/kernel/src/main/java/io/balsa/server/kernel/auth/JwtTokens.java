package io.balsa.server.kernel.auth;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.auth.TokenExtensions;
import io.balsa.kv.store.auth.User;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.Pacer;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Tokens that are signed with the operator's keys and expire at a fixed time, like etcd's `jwt`
/// tokens. They have etcd's claims, so etcd and any other holder of the keys can verify and issue
/// them.
///
/// Verifying a signature can take milliseconds of an event loop. So a valid token is verified only
/// once, and a [ForgeryBudget] limits how many invalid ones are, unless the method is symmetric.
final class JwtTokens implements UserTokens {
    private static final String NAME = "username";
    private static final String NOT_BEFORE = "nbf";
    private static final String EXPIRY = "exp";

    /// The revision of the users and roles when the token was issued.
    private static final String REVISION = "revision";

    /// Not one of etcd's claims. Without it, a lagging member could not tell that the token belongs
    /// to a newer user of the same name.
    private static final String PASSWORD_REVISION = "password_revision";

    private static final int LENGTH_MAX = 8 << 10;

    private final Cache<String, Claims> verified =
            CacheBuilder.newBuilder()
                    .concurrencyLevel(1)
                    .maximumSize(TokenExtensions.TOKENS_MAX)
                    .build();
    private final JwtKeys keys;
    private final Duration ttl;
    private final InstantSource clock;
    private final ForgeryBudget forgeries;

    /// @param passwordRevision null if the token comes from another issuer
    /// @param notBefore in epoch seconds, like `expiry`
    private record Claims(
            String name,
            long revision,
            @Nullable Long passwordRevision,
            long notBefore,
            long expiry) {

        /// Null if a claim is missing or has the wrong type.
        static @Nullable Claims of(Map<String, Object> claims) {
            return claims.get(NAME) instanceof String name
                            && claims.get(REVISION) instanceof Number revision
                            && claims.getOrDefault(NOT_BEFORE, 0) instanceof Number notBefore
                            && claims.getOrDefault(EXPIRY, Long.MAX_VALUE) instanceof Number expiry
                    ? new Claims(
                            name,
                            clamp(revision),
                            claims.get(PASSWORD_REVISION) instanceof Number known
                                    ? clamp(known)
                                    : null,
                            clamp(notBefore),
                            clamp(expiry))
                    : null;
        }

        private static long clamp(Number number) {
            return number instanceof Long exact ? exact : (long) number.doubleValue();
        }

        boolean isValidAt(long epochSecond) {
            return notBefore <= epochSecond && epochSecond < expiry;
        }

        boolean isCurrent(User user) {
            return passwordRevision == null
                    ? revision >= user.passwordRevision()
                    : passwordRevision == user.passwordRevision();
        }
    }

    JwtTokens(JwtKeys keys, Duration ttl, ServiceRuntime runtime) {
        this.keys = keys;
        this.ttl = ttl;
        this.clock = runtime.wallClock();
        this.forgeries = new ForgeryBudget(runtime.scheduler()::nanoTime);
    }

    @Override
    public boolean canCreate() {
        return keys.canSign();
    }

    @Override
    public String create(AuthState state, User user) {
        var claims = new HashMap<String, Object>();
        claims.put(NAME, user.name());
        claims.put(REVISION, state.revision());
        claims.put(PASSWORD_REVISION, user.passwordRevision());
        claims.put(EXPIRY, clock.instant().plus(ttl).getEpochSecond());
        var token = keys.sign(claims);
        verified.put(token, requireNonNull(Claims.of(claims)));
        return token;
    }

    @Override
    public Principal.@Nullable User user(
            AuthState state, String token, @Nullable SocketAddress client) throws RequestFailure {
        var now = clock.millis() / 1_000;
        var claims = verified.getIfPresent(token);
        if (claims == null) {
            claims = verify(token, now, client);
        }
        if (claims == null || !claims.isValidAt(now)) {
            return null;
        }
        var user = state.users().get(claims.name);
        return user != null && claims.revision <= state.revision() && claims.isCurrent(user)
                ? new Principal.User(user.name(), user.passwordRevision())
                : null;
    }

    /// The cheap checks come first, so that clients with expired tokens spend no budget.
    private @Nullable Claims verify(String token, long now, @Nullable SocketAddress client)
            throws RequestFailure {
        var claims = token.length() <= LENGTH_MAX ? Claims.of(keys.claims(token)) : null;
        if (claims == null
                || !claims.isValidAt(now)
                || !isSigned(token, Requester.network(client))) {
            return null;
        }
        verified.put(token, claims);
        return claims;
    }

    private boolean isSigned(String token, Object network) throws RequestFailure {
        var isCostly = !keys.isSymmetric();
        if (isCostly && !forgeries.permits(network, token)) {
            return false;
        }
        var isSigned = keys.hasSigned(token);
        if (isCostly && !isSigned) {
            forgeries.charge(network, token);
        }
        return isSigned;
    }

    /// Use does not extend these tokens.
    @Override
    public Runnable hold(String token) {
        return () -> {};
    }

    /// Limits how many invalid signatures a member verifies per second from each network. There is
    /// no limit in total, with which some networks could lock the others out. Thread-safe.
    static final class ForgeryBudget {
        static final int PER_NETWORK_MAX = 10;

        private static final long COST_NANOS = SECONDS.toNanos(1) / PER_NETWORK_MAX;

        private final LongSupplier nanoTime;

        private final Pacer networks = new Pacer(PER_NETWORK_MAX * COST_NANOS);

        // Guarded by this, and cleared every second.
        private final Set<String> forged = new HashSet<>();
        private long second;

        ForgeryBudget(LongSupplier nanoTime) {
            this.nanoTime = nanoTime;
        }

        /// Whether to verify the token. One that has just failed is not verified again, so a single
        /// client with an obsolete key does not exhaust the budget of its network.
        ///
        /// @throws RequestFailure if the budget is exhausted; the token may well be valid
        synchronized boolean permits(Object network, String token) throws RequestFailure {
            var now = NANOSECONDS.toSeconds(nanoTime.getAsLong());
            if (now != second) {
                second = now;
                forged.clear();
            }
            if (forged.contains(token)) {
                return false;
            }
            if (networks.pauseNanos(network, nanoTime.getAsLong()) + COST_NANOS > 0) {
                throw RequestFailure.rejected(
                        Reason.OVERLOADED, "too many invalid tokens from this network");
            }
            return true;
        }

        /// The token's signature was invalid.
        synchronized void charge(Object network, String token) {
            networks.charge(network, COST_NANOS, nanoTime.getAsLong());
            forged.add(token);
        }
    }
}
