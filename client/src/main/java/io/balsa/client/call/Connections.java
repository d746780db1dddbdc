package io.balsa.client.call;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.InProcessTransport;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One lazily opened connection per member. Responses are handled on worker threads, which may
/// block.
public final class Connections implements AutoCloseable {
    /// Bounds the connections, which include those to members discovered through leader hints.
    private static final int MEMBERS_MAX = 2 * ClientOptions.ENDPOINTS_MAX;

    /// The keepalive interval. If a member sends nothing for this long during a call, it is pinged,
    /// and the connection is closed if the ping times out. There is no other way to detect a hung
    /// or partitioned member.
    private static final long KEEPALIVE_SECONDS = 10;

    private static final long KEEPALIVE_TIMEOUT_SECONDS = 5;

    private static final long CLOSE_NANOS_MAX = SECONDS.toNanos(1);

    private final ClientOptions options;
    private final ClientRuntime runtime;
    private final @Nullable InProcessTransport inProcess;
    private final @Nullable SocketChannels sockets;
    private final Map<Endpoint, ManagedChannel> open = new HashMap<>();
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
    public synchronized ManagedChannel to(Endpoint endpoint) {
        if (isClosed) {
            throw new CallFailure(FailureReason.CLOSED, "the client is closed", false);
        }
        return open.computeIfAbsent(endpoint, this::connect);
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
        open.values().forEach(ManagedChannel::resetConnectBackoff);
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

    private ManagedChannel connect(Endpoint endpoint) {
        var interceptors = new ArrayList<ClientInterceptor>();
        var token = options.adminToken();
        if (token != null) {
            interceptors.add(new AdminTokenInterceptor(token));
        }
        if (options.login() != null) {
            interceptors.add(new LoginInterceptor(options.login(), runtime));
        }
        if (inProcess != null) {
            return inProcess.connector().connect(endpoint, interceptors, runtime::start);
        }
        return requireNonNull(sockets)
                .to(endpoint)
                .executor(runtime::start)
                .disableRetry()
                .keepAliveTime(KEEPALIVE_SECONDS, SECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT_SECONDS, SECONDS)
                .maxInboundMessageSize(options.limits().responseBytesMax())
                .intercept(interceptors)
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
            closing = List.copyOf(open.values());
        }
        closing.forEach(ManagedChannel::shutdownNow);
        awaitEnd(closing);
        if (sockets != null) {
            sockets.close(CLOSE_NANOS_MAX);
        }
    }
}
