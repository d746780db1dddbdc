package io.balsa.client;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The settings of a client.
///
/// @param endpoints members to ask, preferably all of them; 1 to [#ENDPOINTS_MAX]
/// @param timeout the time for a call, with all its attempts
/// @param attemptTimeout how long to wait for one member before a read or write goes to the next
/// @param backoff how long to wait after all endpoints have been tried
/// @param limits how much the client accepts at a time
/// @param security how connections are protected
/// @param adminToken sent with changes of the group; null if members require none
/// @param login the user who makes the calls; null if members require none
/// @param observer is told of every attemptTimeout, for measurements
public record ClientOptions(
        List<Endpoint> endpoints,
        Duration timeout,
        Duration attemptTimeout,
        RetryBackoff backoff,
        ClientLimits limits,
        ConnectionSecurity security,
        @Nullable AdminToken adminToken,
        @Nullable Login login,
        CallObserver observer) {
    public static final int ENDPOINTS_MAX = 64;

    /// Is told how calls went. It must be fast, because the answer waits for it.
    @FunctionalInterface
    public interface CallObserver {
        void onEnd(Attempt attempt);
    }

    /// One of the attempts of a call.
    ///
    /// @param method the gRPC method, such as `etcdserverpb.KV/Put`
    /// @param time until the member answered, or the client gave up
    /// @param failure empty if the member answered
    public record Attempt(
            String method, Endpoint member, Duration time, Optional<FailureReason> failure) {}

    /// The name and the password of a user. The client logs in by itself.
    public record Login(String user, String password) {
        /// @throws IllegalArgumentException if the name is empty
        public Login {
            if (user.isEmpty()) {
                throw new IllegalArgumentException("the name of a user is empty");
            }
        }

        /// Does not show the password.
        @Override
        public String toString() {
            return "Login of " + user;
        }
    }

    /// @throws IllegalArgumentException if a value is invalid; the message says why
    public ClientOptions {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty() || endpoints.size() > ENDPOINTS_MAX) {
            throw new IllegalArgumentException(
                    "%d endpoints: 1 to %d make sense".formatted(endpoints.size(), ENDPOINTS_MAX));
        }
        if (timeout.toNanos() <= 0 || attemptTimeout.toNanos() <= 0) {
            throw new IllegalArgumentException(
                    "a timeout of %s and %s for each try: both must be positive"
                            .formatted(timeout, attemptTimeout));
        }
    }

    /// The defaults: 10 s for a call, 3 s for an attempt.
    ///
    /// @param endpoints such as `127.0.0.1:2379`
    public static ClientOptions of(String... endpoints) {
        return new ClientOptions(
                List.of(endpoints).stream().map(Endpoint::parse).toList(),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                RetryBackoff.DEFAULT,
                ClientLimits.DEFAULT,
                new ConnectionSecurity.Plaintext(),
                null,
                null,
                attempt -> {});
    }

    /// A copy with another timeout.
    public ClientOptions withTimeout(Duration timeout) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }

    /// A copy with another time for each attempt.
    public ClientOptions withAttemptTimeout(Duration attemptTimeout) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }

    /// A copy with other limits.
    public ClientOptions withLimits(ClientLimits limits) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }

    /// A copy with another protection of connections.
    public ClientOptions withSecurity(ConnectionSecurity security) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }

    /// A copy with an admin token.
    public ClientOptions withAdminToken(@Nullable AdminToken token) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                token,
                login,
                observer);
    }

    /// A copy for a user.
    public ClientOptions withLogin(@Nullable Login login) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }

    /// A copy with another observer.
    public ClientOptions withObserver(CallObserver observer) {
        return new ClientOptions(
                endpoints,
                timeout,
                attemptTimeout,
                backoff,
                limits,
                security,
                adminToken,
                login,
                observer);
    }
}
