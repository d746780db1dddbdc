package io.balsa.client;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The settings of a client. Immutable.
///
/// @param endpoints the members' client addresses, preferably all of them; 1 to [#ENDPOINTS_MAX]
/// @param timeout the timeout of a call, including all retries
/// @param attemptTimeout how long to wait for one member before a read or write is retried on the
///   next
/// @param backoff the delay after all endpoints have been tried
/// @param limits limits on concurrency and response size
/// @param security plaintext, TLS or in-process
/// @param adminToken sent with admin calls; null if members require none
/// @param login the user's credentials; null if authentication is disabled
/// @param observer notified of every attempt, for metrics
public record ClientOptions(
        List<Endpoint> endpoints,
        Duration timeout,
        Duration attemptTimeout,
        Backoff backoff,
        Limits limits,
        ConnectionSecurity security,
        @Nullable AdminToken adminToken,
        @Nullable Login login,
        CallObserver observer) {
    public static final int ENDPOINTS_MAX = 64;

    /// Observes the attempts of calls. It must be fast, because it runs before the call completes.
    @FunctionalInterface
    public interface CallObserver {
        void onEnd(Attempt attempt);
    }

    /// One attempt of a call.
    ///
    /// @param method the gRPC method, such as `etcdserverpb.KV/Put`
    /// @param time the latency until the member responded, or the client gave up
    /// @param failure empty if the attempt succeeded
    public record Attempt(
            String method, Endpoint member, Duration time, Optional<FailureReason> failure) {}

    /// A user name and password. The client logs in, and renews its token, automatically.
    public record Login(String user, String password) {
        /// @throws IllegalArgumentException if the name is empty
        public Login {
            if (user.isEmpty()) {
                throw new IllegalArgumentException("the user name is empty");
            }
        }

        /// Omits the password.
        @Override
        public String toString() {
            return "Login for " + user;
        }
    }

    /// @throws IllegalArgumentException if a value is invalid; the message says why
    public ClientOptions {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty() || endpoints.size() > ENDPOINTS_MAX) {
            throw new IllegalArgumentException(
                    "%d endpoints: expected 1 to %d".formatted(endpoints.size(), ENDPOINTS_MAX));
        }
        if (timeout.toNanos() <= 0 || attemptTimeout.toNanos() <= 0) {
            throw new IllegalArgumentException(
                    "timeout %s and attempt timeout %s must be positive"
                            .formatted(timeout, attemptTimeout));
        }
    }

    /// The default options: a timeout of 10 s per call and 3 s per attempt, and no TLS.
    ///
    /// @param endpoints each one address such as `127.0.0.1:2379`, or several with commas between
    public static ClientOptions of(String... endpoints) {
        return new ClientOptions(
                List.of(endpoints).stream().map(Endpoint::parseList).flatMap(List::stream).toList(),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Backoff.DEFAULT,
                Limits.DEFAULT,
                new ConnectionSecurity.Plaintext(),
                null,
                null,
                attempt -> {});
    }

    /// A copy with a different timeout per call.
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

    /// A copy with a different timeout per attempt.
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

    /// A copy with different limits.
    public ClientOptions withLimits(Limits limits) {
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

    /// A copy with different transport security.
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

    /// A copy that authenticates as this user.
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

    /// A copy with a different observer.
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

    /// Exponential backoff with jitter, applied each time the client has tried every endpoint.
    ///
    /// @param first the maximum delay before the second round
    /// @param max the maximum delay before any round
    public record Backoff(Duration first, Duration max) {
        private static final int DOUBLINGS_MAX = 20;

        public static final Backoff DEFAULT =
                new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

        public Backoff {
            if (first.toNanos() <= 0 || max.compareTo(first) < 0) {
                throw new IllegalArgumentException(
                        ("invalid backoff from %s to %s: the first delay must be positive"
                                        + " and not above the maximum")
                                .formatted(first, max));
            }
        }

        /// The delay in nanoseconds: at least half of this round's maximum, so that a client never
        /// retries immediately.
        ///
        /// @param round 0 before the second round
        public long nanos(int round, RandomGenerator random) {
            var doubled = first.toNanos() << Math.min(round, DOUBLINGS_MAX);
            var top = doubled <= 0 ? max.toNanos() : Math.min(doubled, max.toNanos());
            return top / 2 + random.nextLong(top / 2 + 1);
        }
    }

    /// Client-side limits. A call that exceeds a concurrency limit waits for its turn, within its
    /// timeout. Only if 100,000 are waiting already does it fail with [FailureReason#OVERLOADED].
    ///
    /// @param inFlightCallsMax maximum number of calls in flight
    /// @param pendingWritesMax maximum number of writes from the oldest pending one to the newest;
    ///   at most [#SESSION_RESPONSES_MAX]
    /// @param responseBytesMax maximum size of a response; a larger one fails with
    ///   [FailureReason#TOO_LARGE]
    public record Limits(int inFlightCallsMax, int pendingWritesMax, int responseBytesMax) {
        /// The number of responses that the store caches per session to deduplicate retries.
        public static final int SESSION_RESPONSES_MAX = 256;

        public static final Limits DEFAULT = new Limits(1_024, SESSION_RESPONSES_MAX, 64 << 20);

        /// @throws IllegalArgumentException if a value is invalid; the message says why
        public Limits {
            if (inFlightCallsMax < 1 || pendingWritesMax < 1 || responseBytesMax < 1) {
                throw new IllegalArgumentException("every limit must be positive");
            }
            if (pendingWritesMax > SESSION_RESPONSES_MAX) {
                throw new IllegalArgumentException(
                        "%d pending writes: the store caches at most %d responses per session"
                                .formatted(pendingWritesMax, SESSION_RESPONSES_MAX));
            }
        }
    }
}
