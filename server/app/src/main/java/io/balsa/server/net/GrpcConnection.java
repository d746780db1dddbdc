package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.server.net.limit.FixedBudget;
import io.balsa.server.net.limit.MemoryBudget;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.CallClassifier.Reserve;
import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Limits the memory of the requests on one gRPC connection, and the time they may take to arrive.
///
/// One timer checks all calls of a connection, so the common call that arrives in one read needs no
/// timer of its own.
///
/// A stream that does not become an admitted, trusted call is a penalty for the connection's
/// throttle. This includes unknown methods, which gRPC rejects itself. Confined to the connection's
/// event loop.
final class GrpcConnection {
    /// The call attribute that holds the connection.
    static final Attributes.Key<GrpcConnection> KEY = Attributes.Key.create("balsa.connection");

    /// One connection may use a quarter of the memory for ordinary requests and open calls. That
    /// protects other clients of the same owner.
    private static final int SHARE = 4;

    /// An unauthenticated client needs few streams, and each must be cancelled when its connection
    /// closes.
    private static final int UNTRUSTED_OPEN_BYTES_MAX = 256 << 10;

    /// Checks per request timeout, which bounds how late an expired call is failed.
    private static final int CHECKS_PER_TIMEOUT = 8;

    /// Rejections that a client can provoke indefinitely.
    private static final Set<Status.Code> REJECTIONS =
            Set.of(
                    Status.Code.RESOURCE_EXHAUSTED,
                    Status.Code.INVALID_ARGUMENT,
                    Status.Code.UNAUTHENTICATED,
                    Status.Code.PERMISSION_DENIED,
                    Status.Code.UNIMPLEMENTED);

    private final EventExecutor loop;
    private final long requestTimeoutNanos;
    private final MemoryBudget requests;
    private final MemoryBudget openCalls;
    private final MemoryBudget untrustedOpenCalls = new FixedBudget(UNTRUSTED_OPEN_BYTES_MAX);
    private final FixedBudget fallbackResponses;
    private final ClientConnection client;
    private final Set<CallMemory> arriving = new LinkedHashSet<>();

    /// The calls that, during the current read, took memory reserved for messages that arrive in
    /// one read.
    private final List<CallMemory> urgent = new ArrayList<>();

    private boolean isWatching;
    private int admittedCalls;

    /// The streams of the current read that have not become admitted, trusted calls.
    private int wastedStreams;

    GrpcConnection(EventExecutor loop, ClientPortLimits limits, ClientConnection client) {
        this.loop = loop;
        this.client = client;
        this.requestTimeoutNanos = limits.timeouts().requestTimeoutNanos();
        var budgets = client.memory().ordinary();
        // Even a small heap must fit two messages of the maximum size.
        var share = budgets.requests().bytesMax() / SHARE;
        this.requests = new FixedBudget(Math.max(share, 2L * limits.grpcMessageBytesMax()));
        this.openCalls = new FixedBudget(budgets.openCalls().bytesMax() / SHARE);
        this.fallbackResponses = new FixedBudget(limits.fallbackResponseBytes());
    }

    ClientConnection client() {
        return client;
    }

    /// The memory for the requests of a call.
    MemoryBudget requests(Classification call) {
        var share = client.memory().requests(call);
        return call.reserve() == Reserve.NONE ? requests.and(share) : share;
    }

    /// The memory for a call that stays open. Any thread may call it.
    MemoryBudget openCalls(Classification call) {
        var share = client.memory().openCalls(call);
        if (!call.isTrusted()) {
            return untrustedOpenCalls.and(share);
        }
        return call.reserve() == Reserve.NONE ? openCalls.and(share) : share;
    }

    /// The client has opened a stream.
    void onStream() {
        wastedStreams++;
    }

    /// The call on the latest stream was admitted.
    void onAdmitted(Classification call) {
        admittedCalls++;
        if (call.isTrusted()) {
            wastedStreams--;
        }
    }

    /// An admitted call has ended.
    void onClosed(Classification call, Status status) {
        admittedCalls--;
        if (call.isTrusted() && REJECTIONS.contains(status.getCode())) {
            client.throttle().penalize(1);
        }
    }

    /// The number of admitted calls that have not ended.
    int admittedCalls() {
        return admittedCalls;
    }

    /// Rejects the call unless its message is complete at the end of the current read.
    void expectInOneRead(CallMemory call) {
        if (urgent.isEmpty() || urgent.getLast() != call) {
            urgent.add(call);
        }
    }

    /// The fallback budget for responses when the shared one is exhausted.
    FixedBudget fallbackResponses() {
        return fallbackResponses;
    }

    /// The request of a call begins to arrive.
    void await(CallMemory call) {
        arriving.add(call);
        if (!isWatching) {
            isWatching = true;
            scheduleCheck();
        }
    }

    /// The request is complete, or will never be.
    void ended(CallMemory call) {
        arriving.remove(call);
    }

    /// All available data was read. What is incomplete now may never arrive.
    void onReadComplete() {
        client.throttle().penalize(wastedStreams);
        wastedStreams = 0;
        while (!urgent.isEmpty()) {
            var call = urgent.removeLast();
            if (call.mayNotWait() && arriving.remove(call)) {
                call.reject(call.requestsFull());
            }
        }
    }

    private void scheduleCheck() {
        var _ =
                loop.schedule(
                        this::checkTimeouts, requestTimeoutNanos / CHECKS_PER_TIMEOUT, NANOSECONDS);
    }

    private void checkTimeouts() {
        var now = System.nanoTime();
        for (var call : List.copyOf(arriving)) {
            if (call.arrivingNanos(now) >= requestTimeoutNanos) {
                arriving.remove(call);
                call.reject(
                        Status.DEADLINE_EXCEEDED.withDescription(
                                "the request did not arrive completely within"
                                        + " limits.request_timeout_ms"));
            }
        }
        isWatching = !arriving.isEmpty();
        if (isWatching) {
            scheduleCheck();
        }
    }
}
