package io.balsa.server.kernel.auth;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.auth.User;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.time.Duration;

/// Issues and verifies the tokens of logged-in users. Every member accepts the tokens of all
/// others. Thread-safe.
public sealed interface UserTokens permits SimpleTokens, JwtTokens {
    /// Creates the kind that `settings` ask for, and starts its background work.
    static UserTokens start(TokenSettings settings, ReplicatedStore store, ServiceRuntime runtime) {
        if (settings.keys() != null) {
            return new JwtTokens(settings.keys(), settings.ttl(), runtime);
        }
        var tokens = new SimpleTokens(settings.ttl(), runtime.wallClock(), runtime.random());
        TokenExtensionTask.start(tokens, store, runtime.scheduler());
        return tokens;
    }

    /// False if this member only verifies tokens.
    boolean canCreate();

    /// A new token for a user whose password has been verified. `state` must have a signing key.
    String create(AuthState state, User user);

    /// The user of a token. Null if the token is forged, if it has expired, or if the user has
    /// since been deleted or changed password.
    ///
    /// @param client null for an in-process client
    /// @throws RequestFailure if the client must wait for its token to be verified
    Principal.@Nullable User user(AuthState state, String token, @Nullable SocketAddress client)
            throws RequestFailure;

    /// Counts a token as in use until the result is run, which must happen once.
    Runnable hold(String token);

    /// Which tokens users get when they log in.
    ///
    /// @param ttl counted from the last use, or with `keys` from the login
    /// @param keys the operator's own; null to sign with a key that the cluster creates
    record TokenSettings(Duration ttl, @Nullable JwtKeys keys) {
        /// As in etcd.
        public static final Duration DEFAULT_TTL = Duration.ofMinutes(5);
    }
}
