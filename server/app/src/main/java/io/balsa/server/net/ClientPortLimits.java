package io.balsa.server.net;

import java.util.concurrent.TimeUnit;

/// The limits of the client port.
///
/// @param connectionsMax the most open connections; a further one displaces another, see
///   [io.balsa.server.net.limit.ConnectionLimit]
/// @param callsPerConnectionMax the most gRPC calls at the same time on one connection; clients
///   wait with further ones, or they are refused. If a client cancels more than twice as many in 10
///   s, the connection is closed
/// @param httpHeadBytesMax the largest request line (414), and the largest headers (431)
/// @param httpBodyBytesMax the largest body of an HTTP request (413)
/// @param grpcMessageBytesMax the largest gRPC message (`INVALID_ARGUMENT`)
/// @param memory the most memory for messages of all clients together
/// @param patience how long the port waits for clients
public record ClientPortLimits(
        int connectionsMax,
        int callsPerConnectionMax,
        int httpHeadBytesMax,
        int httpBodyBytesMax,
        int grpcMessageBytesMax,
        Memory memory,
        Timeouts patience) {

    /// What each connection may use for answers, even if others have used up everything. All of
    /// them together: a quarter of the memory for answers.
    long ownAnswerBytes() {
        return memory.responseBytesMax() / 4 / connectionsMax;
    }

    /// The most memory for messages of all clients together. Each principal gets a share, see
    /// [io.balsa.server.net.limit.SharedBudget]. Open calls, lease renewals and health probes have
    /// budgets in addition, whose sizes follow from these.
    ///
    /// @param requestBytesMax for requests that have arrived, completely or partly, and have no
    ///   answer yet; beyond that 503 or `RESOURCE_EXHAUSTED`
    /// @param responseBytesMax for answers that clients have not read yet; beyond that the same
    public record Memory(long requestBytesMax, long responseBytesMax) {
        public static final int REQUEST_HEAP_PERCENT = 15;
        public static final int ANSWER_HEAP_PERCENT = 25;

        /// Percentages of Java's largest heap.
        public static Memory ofHeap(int requestPercent, int answerPercent) {
            var percent = Runtime.getRuntime().maxMemory() / 100;
            return new Memory(requestPercent * percent, answerPercent * percent);
        }
    }

    /// How long the port waits for clients, in nanoseconds.
    ///
    /// @param handshakeNanosMax until the first bytes, and until the end of the HTTP/2 handshake;
    ///   then the connection is closed
    /// @param requestNanosMax until a request, or the next message of a stream, is complete; then
    ///   408 or `DEADLINE_EXCEEDED`
    /// @param answerNanosMax until a client has read an HTTP answer, or has answered a ping on its
    ///   gRPC connection; then the connection is closed
    /// @param drainNanosMax until open requests have finished when the port is closed; then they
    ///   are cancelled
    public record Timeouts(
            long handshakeNanosMax,
            long requestNanosMax,
            long answerNanosMax,
            long drainNanosMax) {}

    /// Messages up to 2 MiB, a little more than etcd's 1.5 MiB, so that everything that etcd
    /// accepts is accepted.
    public static ClientPortLimits defaults() {
        return new ClientPortLimits(
                10_000,
                4_096,
                16 << 10,
                2 << 20,
                2 << 20,
                Memory.ofHeap(Memory.REQUEST_HEAP_PERCENT, Memory.ANSWER_HEAP_PERCENT),
                new Timeouts(
                        TimeUnit.SECONDS.toNanos(10),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(60),
                        TimeUnit.SECONDS.toNanos(5)));
    }

    public ClientPortLimits withConnectionsMax(int connections) {
        return with(connections, httpBodyBytesMax, grpcMessageBytesMax, memory, patience);
    }

    public ClientPortLimits withHttpBodyBytesMax(int bytes) {
        return with(connectionsMax, bytes, grpcMessageBytesMax, memory, patience);
    }

    public ClientPortLimits withGrpcMessageBytesMax(int bytes) {
        return with(connectionsMax, httpBodyBytesMax, bytes, memory, patience);
    }

    public ClientPortLimits withMemory(Memory other) {
        return with(connectionsMax, httpBodyBytesMax, grpcMessageBytesMax, other, patience);
    }

    public ClientPortLimits withPatience(Timeouts longer) {
        return with(connectionsMax, httpBodyBytesMax, grpcMessageBytesMax, memory, longer);
    }

    private ClientPortLimits with(
            int connections, int body, int message, Memory shared, Timeouts waits) {
        return new ClientPortLimits(
                connections, callsPerConnectionMax, httpHeadBytesMax, body, message, shared, waits);
    }
}
