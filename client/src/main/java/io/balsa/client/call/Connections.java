package io.balsa.client.call;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.AdminToken;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.Reason;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The lazily opened connections to members: one for lease renewals, and one for everything else.
/// Responses are handled on worker threads, which may block.
public final class Connections implements AutoCloseable {
    /// Bounds the connections, which include those to members discovered through leader hints.
    private static final int MEMBERS_MAX = 2 * ClientOptions.ENDPOINTS_MAX;

    /// The keepalive interval. If a member sends nothing for this long during a call, it is pinged,
    /// and the connection is closed if the ping times out. Calls and watches leave a hung or
    /// partitioned member much sooner, but they leave its connection open.
    private static final long KEEPALIVE_SECONDS = 10;

    private static final long KEEPALIVE_TIMEOUT_SECONDS = 5;

    private static final long CLOSE_NANOS_MAX = SECONDS.toNanos(1);

    private final ClientOptions options;
    private final ClientRuntime runtime;
    private final @Nullable InProcessTransport inProcess;
    private final @Nullable SocketChannels sockets;
    private final Map<Endpoint, ManagedChannel> open = new HashMap<>();
    private final Map<Endpoint, ManagedChannel> forRenewals = new HashMap<>();

    /// Both connections to a member share its login.
    private final Map<Endpoint, List<ClientInterceptor>> interceptors = new HashMap<>();

    private boolean isClosed;

    Connections(
            ClientOptions options, ClientRuntime runtime, @Nullable InProcessTransport inProcess) {
        this.options = options;
        this.runtime = runtime;
        this.inProcess = inProcess;
        this.sockets = inProcess == null ? new SocketChannels(options.security()) : null;
    }

    /// Whether it can connect to members that are not among the endpoints.
    boolean canReachOthers() {
        return inProcess == null || inProcess.reachesAllMembers();
    }

    /// The connection to this member, which is created when first needed.
    ///
    /// @throws CallFailure if the client is closed
    public ManagedChannel to(Endpoint endpoint) {
        return to(endpoint, open);
    }

    /// A connection on which a renewal waits neither for a free stream nor behind a large message.
    ///
    /// @throws CallFailure if the client is closed
    public ManagedChannel forRenewals(Endpoint endpoint) {
        return to(endpoint, forRenewals);
    }

    private synchronized ManagedChannel to(Endpoint endpoint, Map<Endpoint, ManagedChannel> known) {
        if (isClosed) {
            throw new CallFailure(FailureReason.CLOSED, "the client is closed", false);
        }
        return known.computeIfAbsent(endpoint, this::connect);
    }

    /// The connection for a call that no other member can serve. Resets gRPC's reconnect backoff,
    /// which can last minutes, so that the next call finds a member that has come back.
    public ManagedChannel toOnly(Endpoint endpoint) {
        var connection = to(endpoint);
        if (connection.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            connection.resetConnectBackoff();
        }
        return connection;
    }

    /// Reconnects to unreachable members now. gRPC's own backoff is longer than the client's.
    public synchronized void resetBackoff() {
        all().forEach(ManagedChannel::resetConnectBackoff);
    }

    private List<ManagedChannel> all() {
        return Stream.concat(open.values().stream(), forRenewals.values().stream()).toList();
    }

    /// The client address of a member from a leader hint; null if it is unknown, or there are too
    /// many connections.
    synchronized @Nullable Endpoint reachable(String clientAddress) {
        if (!canReachOthers()) {
            return null;
        }
        try {
            var endpoint = Endpoint.parse(clientAddress);
            var hasCapacity = open.containsKey(endpoint) || open.size() < MEMBERS_MAX;
            return hasCapacity ? endpoint : null;
        } catch (IllegalArgumentException ignored) {
            return null;
        }
    }

    Deadline deadlineAfter(long nanos) {
        return runtime.deadlineAfter(nanos);
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    private List<ClientInterceptor> newInterceptors() {
        var chain = new ArrayList<ClientInterceptor>();
        var token = options.adminToken();
        if (token != null) {
            chain.add(new AdminTokenInterceptor(token));
        }
        if (options.login() != null) {
            chain.add(new LoginInterceptor(options.login(), runtime));
        }
        return chain;
    }

    private ManagedChannel connect(Endpoint endpoint) {
        var chain = interceptors.computeIfAbsent(endpoint, member -> newInterceptors());
        if (inProcess != null) {
            return inProcess.connector().connect(endpoint, chain, runtime::start);
        }
        return requireNonNull(sockets)
                .to(endpoint)
                .executor(runtime::start)
                .userAgent(Reason.JAVA_CLIENT)
                .disableRetry()
                .keepAliveTime(KEEPALIVE_SECONDS, SECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT_SECONDS, SECONDS)
                .maxInboundMessageSize(options.responseBytesMax())
                .intercept(chain)
                .build();
    }

    /// Otherwise gRPC logs errors about terminated threads while it closes its calls.
    private static void awaitEnd(List<ManagedChannel> closing) {
        var end = System.nanoTime() + CLOSE_NANOS_MAX;
        try {
            for (var connection : closing) {
                Results.ignore(connection.awaitTermination(end - System.nanoTime(), NANOSECONDS));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        List<ManagedChannel> closing;
        synchronized (this) {
            isClosed = true;
            closing = all();
        }
        closing.forEach(ManagedChannel::shutdownNow);
        awaitEnd(closing);
        if (sockets != null) {
            sockets.close(CLOSE_NANOS_MAX);
        }
    }

    /// Sends the admin token, but only with calls that need it.
    record AdminTokenInterceptor(AdminToken token) implements ClientInterceptor {
        private static final Metadata.Key<String> AUTHORIZATION =
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

        private static final Set<String> ADMINISTRATION =
                Set.of(AdminServiceGrpc.SERVICE_NAME, AuthGrpc.SERVICE_NAME);

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            var call = next.newCall(method, options);
            if (!ADMINISTRATION.contains("" + method.getServiceName())) {
                return call;
            }
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    headers.put(AUTHORIZATION, "Bearer " + token.secret());
                    super.start(listener, headers);
                }
            };
        }
    }
}
