package io.balsa.server.port.limit;

import io.balsa.server.kernel.runtime.memory.HeapPart;
import io.balsa.server.kernel.runtime.memory.Ledger;

import java.util.concurrent.TimeUnit;

/// The limits of the client port.
///
/// @param connectionsMax the maximum number of open connections; a further one displaces another,
///   see [io.balsa.server.kernel.request.admission.ConnectionLimit]
/// @param callsPerConnectionMax the maximum number of concurrent gRPC calls per connection; further
///   calls wait in the client or are rejected
/// @param httpHeadBytesMax the maximum size of the request line (414), and of the headers (431)
/// @param httpBodyBytesMax the maximum size of an HTTP request body (413)
/// @param grpcMessageBytesMax the maximum size of a gRPC message (`INVALID_ARGUMENT`)
/// @param timeouts how long the port waits for clients
/// @param keepAlive the pings on gRPC connections
public record ClientPortLimits(
        int connectionsMax,
        int callsPerConnectionMax,
        int httpHeadBytesMax,
        int httpBodyBytesMax,
        int grpcMessageBytesMax,
        Timeouts timeouts,
        KeepAlive keepAlive) {

    /// Each connection has this much memory to itself, for when its owner's share is exhausted. It
    /// fits a health probe and its response.
    public static final int ALLOWANCE_BYTES = 6 << 10;

    private static final int CONNECTIONS_MAX = 10_000;

    /// How long the port waits for clients, in nanoseconds.
    ///
    /// @param handshakeTimeoutNanos for the first bytes, and for the HTTP/2 handshake; then the
    ///   connection is closed
    /// @param requestTimeoutNanos for a request, or the next message of a stream, to arrive
    ///   completely; then 408 or `DEADLINE_EXCEEDED`
    /// @param responseTimeoutNanos for a client to read an HTTP response; then the connection is
    ///   closed
    /// @param drainTimeoutNanos for requests in progress to finish when the port closes; then they
    ///   are cancelled
    public record Timeouts(
            long handshakeTimeoutNanos,
            long requestTimeoutNanos,
            long responseTimeoutNanos,
            long drainTimeoutNanos) {
        public Timeouts withResponseTimeoutNanos(long nanos) {
            return new Timeouts(
                    handshakeTimeoutNanos, requestTimeoutNanos, nanos, drainTimeoutNanos);
        }
    }

    /// The pings on gRPC connections, in nanoseconds.
    ///
    /// @param intervalNanos how long a client may be silent before the port pings it
    /// @param timeoutNanos for the client to acknowledge that ping; then the connection is closed

    public record KeepAlive(long intervalNanos, long timeoutNanos) {

        public static final KeepAlive DEFAULT =
                new KeepAlive(TimeUnit.SECONDS.toNanos(60), TimeUnit.SECONDS.toNanos(60));
    }

    /// Messages up to 2 MiB, a little more than etcd's 1.5 MiB, so that everything that etcd
    /// accepts is accepted.
    public static ClientPortLimits defaults() {
        return new ClientPortLimits(
                affordableConnections(false),
                1_000_000,
                16 << 10,
                2 << 20,
                2 << 20,
                new Timeouts(
                        TimeUnit.SECONDS.toNanos(10),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(5)),
                KeepAlive.DEFAULT);
    }

    /// The default of [#connectionsMax]: as many as fit their part of the heap.
    public static int affordableConnections(boolean hasTls) {
        var bytes = HeapPart.CONNECTIONS.bytes(Runtime.getRuntime().maxMemory());
        return (int) Math.min(CONNECTIONS_MAX, bytes / Ledger.connectionBytes(hasTls));
    }

    public ClientPortLimits withConnectionsMax(int connections) {
        return with(connections, httpBodyBytesMax, grpcMessageBytesMax, timeouts);
    }

    public ClientPortLimits withHttpBodyBytesMax(int bytes) {
        return with(connectionsMax, bytes, grpcMessageBytesMax, timeouts);
    }

    public ClientPortLimits withGrpcMessageBytesMax(int bytes) {
        return with(connectionsMax, httpBodyBytesMax, bytes, timeouts);
    }

    public ClientPortLimits withTimeouts(Timeouts other) {
        return with(connectionsMax, httpBodyBytesMax, grpcMessageBytesMax, other);
    }

    private ClientPortLimits with(int connections, int body, int message, Timeouts timeouts) {
        return new ClientPortLimits(
                connections,
                callsPerConnectionMax,
                httpHeadBytesMax,
                body,
                message,
                timeouts,
                keepAlive);
    }
}
