package io.balsa.client;

import io.balsa.client.call.Clients;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The settings of a client: start with [#of], and change them with the `with…` methods, which
/// throw an [IllegalArgumentException] for an invalid value. Immutable.
public final class ClientOptions {
    public static final int ENDPOINTS_MAX = 64;

    private static final int PENDING_WRITES_MAX = 256;

    private final Values values;

    /// Never changed once options hold them.
    private static final class Values {
        List<Endpoint> endpoints = List.of();
        Duration timeout = Duration.ofSeconds(10);
        Duration attemptTimeout = Duration.ofSeconds(3);
        Backoff backoff = Backoff.DEFAULT;
        int inFlightCallsMax = 1_024;
        int pendingWritesMax = PENDING_WRITES_MAX;
        int responseBytesMax = 64 << 20;
        ConnectionSecurity security = new ConnectionSecurity.Plaintext();
        @Nullable AdminToken adminToken;
        @Nullable Login login;
        CallObserver observer = attempt -> {};
    }

    static {
        // Here, because options exist before any client does.
        Clients.register(new BalsaClient.Access());
    }

    private ClientOptions(Values values) {
        this.values = values;
    }

    /// The default options.
    ///
    /// @param endpoints each one address such as `127.0.0.1:2379`, or several with commas between
    public static ClientOptions of(String... endpoints) {
        return of(Stream.of(endpoints).map(Endpoint::parseList).flatMap(List::stream).toList());
    }

    /// The default options.
    ///
    /// @param endpoints the members' client addresses, preferably all of them; 1 to
    ///   [#ENDPOINTS_MAX]
    public static ClientOptions of(List<Endpoint> endpoints) {
        if (endpoints.isEmpty() || endpoints.size() > ENDPOINTS_MAX) {
            throw new IllegalArgumentException(
                    "%d endpoints: expected 1 to %d".formatted(endpoints.size(), ENDPOINTS_MAX));
        }
        var values = new Values();
        values.endpoints = List.copyOf(endpoints);
        return new ClientOptions(values);
    }

    /// The timeout of a call, including all retries. The default is 10 s.
    public ClientOptions withTimeout(Duration timeout) {
        return with(copy -> copy.timeout = positive(timeout));
    }

    /// How long to wait for one member before a call is retried on the next. The default is 3 s.
    public ClientOptions withAttemptTimeout(Duration attemptTimeout) {
        return with(copy -> copy.attemptTimeout = positive(attemptTimeout));
    }

    /// The delay after all endpoints have been tried. The default is from 20 ms to 1 s.
    public ClientOptions withBackoff(Backoff backoff) {
        return with(copy -> copy.backoff = backoff);
    }

    /// The default is 1,024. Further calls wait for their turn, within their timeout. Only if
    /// 100,000 are waiting already do they fail with [FailureReason#OVERLOADED].
    public ClientOptions withInFlightCallsMax(int inFlightCallsMax) {
        return with(copy -> copy.inFlightCallsMax = positive(inFlightCallsMax));
    }

    /// The number of writes from the oldest pending one to the newest; further ones wait. The
    /// default and the maximum is 256, the responses that the store keeps for retries.
    public ClientOptions withPendingWritesMax(int pendingWritesMax) {
        if (pendingWritesMax > PENDING_WRITES_MAX) {
            throw new IllegalArgumentException(
                    "%d pending writes: the store caches at most %d responses per session"
                            .formatted(pendingWritesMax, PENDING_WRITES_MAX));
        }
        return with(copy -> copy.pendingWritesMax = positive(pendingWritesMax));
    }

    /// A larger response fails with [FailureReason#TOO_LARGE]. The default is 64 MiB.
    public ClientOptions withResponseBytesMax(int responseBytesMax) {
        return with(copy -> copy.responseBytesMax = positive(responseBytesMax));
    }

    /// Plaintext, which is the default, or TLS.
    public ClientOptions withSecurity(ConnectionSecurity security) {
        return with(copy -> copy.security = security);
    }

    /// The token for admin calls; null if members require none.
    public ClientOptions withAdminToken(@Nullable AdminToken adminToken) {
        return with(copy -> copy.adminToken = adminToken);
    }

    /// The user's credentials; null if authentication is disabled.
    public ClientOptions withLogin(@Nullable Login login) {
        return with(copy -> copy.login = login);
    }

    /// Is notified of every attempt, for metrics.
    public ClientOptions withObserver(CallObserver observer) {
        return with(copy -> copy.observer = observer);
    }

    public List<Endpoint> endpoints() {
        return values.endpoints;
    }

    public Duration timeout() {
        return values.timeout;
    }

    public Duration attemptTimeout() {
        return values.attemptTimeout;
    }

    public Backoff backoff() {
        return values.backoff;
    }

    public int inFlightCallsMax() {
        return values.inFlightCallsMax;
    }

    public int pendingWritesMax() {
        return values.pendingWritesMax;
    }

    public int responseBytesMax() {
        return values.responseBytesMax;
    }

    public ConnectionSecurity security() {
        return values.security;
    }

    public @Nullable AdminToken adminToken() {
        return values.adminToken;
    }

    public @Nullable Login login() {
        return values.login;
    }

    public CallObserver observer() {
        return values.observer;
    }

    private ClientOptions with(Consumer<Values> change) {
        var copy = new Values();
        copy.endpoints = values.endpoints;
        copy.timeout = values.timeout;
        copy.attemptTimeout = values.attemptTimeout;
        copy.backoff = values.backoff;
        copy.inFlightCallsMax = values.inFlightCallsMax;
        copy.pendingWritesMax = values.pendingWritesMax;
        copy.responseBytesMax = values.responseBytesMax;
        copy.security = values.security;
        copy.adminToken = values.adminToken;
        copy.login = values.login;
        copy.observer = values.observer;
        change.accept(copy);
        return new ClientOptions(copy);
    }

    private static Duration positive(Duration timeout) {
        if (timeout.toNanos() <= 0) {
            throw new IllegalArgumentException("a timeout must be positive, got " + timeout);
        }
        return timeout;
    }

    private static int positive(int limit) {
        if (limit <= 0) {
            throw new IllegalArgumentException("a limit must be positive, got " + limit);
        }
        return limit;
    }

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
}
