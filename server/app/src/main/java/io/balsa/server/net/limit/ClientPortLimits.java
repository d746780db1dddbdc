package io.balsa.server.net.limit;

import java.util.concurrent.TimeUnit;

/// The limits of the client port.
///
/// @param connectionsMax the maximum number of open connections; a further one displaces another,
///   see [io.balsa.server.net.limit.ConnectionLimit]
/// @param callsPerConnectionMax the maximum number of concurrent gRPC calls per connection; further
///   calls wait in the client or are rejected. A client that cancels more than twice as many in 10
///   s, before their responses begin, is disconnected
/// @param httpHeadBytesMax the maximum size of the request line (414), and of the headers (431)
/// @param httpBodyBytesMax the maximum size of an HTTP request body (413)
/// @param grpcMessageBytesMax the maximum size of a gRPC message (`INVALID_ARGUMENT`)
/// @param memory the memory limits for the messages of all clients
/// @param timeouts how long the port waits for clients
/// @param keepAlive the pings on gRPC connections
public record ClientPortLimits(
        int connectionsMax,
        int callsPerConnectionMax,
        int httpHeadBytesMax,
        int httpBodyBytesMax,
        int grpcMessageBytesMax,
        Memory memory,
        Timeouts timeouts,
        KeepAlive keepAlive) {

    /// The response memory that each connection may use even if the shared budget is exhausted.
    /// Across all connections, this adds up to a quarter of that budget.
    public long fallbackResponseBytes() {
        return memory.responseBytesMax() / 4 / connectionsMax;
    }

    /// The memory limits for the messages of all clients. Each principal gets a share, see
    /// [io.balsa.server.net.limit.SharedBudget]. Open calls, lease renewals and health probes have
    /// additional budgets, sized from these.
    ///
    /// @param requestBytesMax for requests that have fully or partly arrived and have no response
    ///   yet; beyond it, 503 or `RESOURCE_EXHAUSTED`
    /// @param responseBytesMax for responses that clients have not read yet; beyond it, the same
    ///   errors
    public record Memory(long requestBytesMax, long responseBytesMax) {
        public static final int REQUEST_HEAP_PERCENT = 15;
        public static final int RESPONSE_HEAP_PERCENT = 25;

        /// Sizes the limits as percentages of the maximum heap.
        public static Memory ofHeap(int requestPercent, int responsePercent) {
            var percent = Runtime.getRuntime().maxMemory() / 100;
            return new Memory(requestPercent * percent, responsePercent * percent);
        }
    }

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
                10_000,
                4_096,
                16 << 10,
                2 << 20,
                2 << 20,
                Memory.ofHeap(Memory.REQUEST_HEAP_PERCENT, Memory.RESPONSE_HEAP_PERCENT),
                new Timeouts(
                        TimeUnit.SECONDS.toNanos(10),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(5)),
                KeepAlive.DEFAULT);
    }

    public ClientPortLimits withConnectionsMax(int connections) {
        return with(connections, httpBodyBytesMax, grpcMessageBytesMax, memory, timeouts);
    }

    public ClientPortLimits withHttpBodyBytesMax(int bytes) {
        return with(connectionsMax, bytes, grpcMessageBytesMax, memory, timeouts);
    }

    public ClientPortLimits withGrpcMessageBytesMax(int bytes) {
        return with(connectionsMax, httpBodyBytesMax, bytes, memory, timeouts);
    }

    public ClientPortLimits withMemory(Memory other) {
        return with(connectionsMax, httpBodyBytesMax, grpcMessageBytesMax, other, timeouts);
    }

    public ClientPortLimits withTimeouts(Timeouts other) {
        return with(connectionsMax, httpBodyBytesMax, grpcMessageBytesMax, memory, other);
    }

    private ClientPortLimits with(
            int connections, int body, int message, Memory shared, Timeouts timeouts) {
        return new ClientPortLimits(
                connections,
                callsPerConnectionMax,
                httpHeadBytesMax,
                body,
                message,
                shared,
                timeouts,
                keepAlive);
    }
}
