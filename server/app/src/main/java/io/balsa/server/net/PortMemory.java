package io.balsa.server.net;

import io.balsa.server.net.ClientPortLimits.Memory;
import io.balsa.server.net.limit.MemoryBudget;
import io.balsa.server.net.limit.SharedBudget;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.CallClassifier.Reserve;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/// The memory for messages of all clients of a port, and the messages that say when it is used up.
/// Each kind of work has its own budgets, so it never competes with another kind.
///
/// @param exhaustion completes if Java runs out of memory all the same
record PortMemory(
        Budgets ordinary,
        Budgets renewals,
        Budgets probes,
        CompletableFuture<Throwable> exhaustion) {
    /// The budgets of a reserve are this fraction of the ordinary ones.
    private static final int RESERVE_DIVISOR = 16;

    /// More than for requests, because those are refused with a message.
    private static final int INPUTS_PER_REQUESTS = 2;

    /// The budgets of one kind of work.
    ///
    /// @param requests for requests that have arrived, completely or partly, and have no response
    /// @param openCalls for calls that stay open, such as streams
    /// @param inputs for what gRPC keeps of the bytes that it has received
    /// @param responses for responses that clients have not read yet
    record Budgets(
            SharedBudget requests,
            SharedBudget openCalls,
            SharedBudget inputs,
            SharedBudget responses) {
        static Budgets of(Memory limits, long openCallBytesMax) {
            return new Budgets(
                    new SharedBudget(limits.requestBytesMax()),
                    new SharedBudget(openCallBytesMax),
                    new SharedBudget(INPUTS_PER_REQUESTS * limits.requestBytesMax()),
                    new SharedBudget(limits.responseBytesMax()));
        }
    }

    /// Renewals get more for open calls than for the rest: every client may have such a stream.
    static PortMemory of(Memory limits) {
        var reserve =
                new Memory(
                        limits.requestBytesMax() / RESERVE_DIVISOR,
                        limits.responseBytesMax() / RESERVE_DIVISOR);
        return new PortMemory(
                Budgets.of(limits, limits.requestBytesMax() / 2),
                Budgets.of(reserve, limits.requestBytesMax() / 4),
                Budgets.of(reserve, reserve.requestBytesMax() / 2),
                new CompletableFuture<>());
    }

    MemoryBudget requests(Classification call) {
        return budgets(call.reserve()).requests().of(call.owner(), call.isTrusted());
    }

    MemoryBudget openCalls(Classification call) {
        return budgets(call.reserve()).openCalls().of(call.owner(), call.isTrusted());
    }

    MemoryBudget inputs(Classification call) {
        return budgets(call.reserve()).inputs().of(call.owner(), call.isTrusted());
    }

    MemoryBudget responses(Classification call) {
        return budgets(call.reserve()).responses().of(call.owner(), call.isTrusted());
    }

    private Budgets budgets(Reserve reserve) {
        return switch (reserve) {
            case NONE -> ordinary;
            case RENEWAL -> renewals;
            case PROBE -> probes;
        };
    }

    /// Checks whether something failed because Java is out of memory. Other failures may then have
    /// gone unnoticed.
    void look(@Nullable Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                exhaustion.complete(cause);
            }
        }
    }

    /// The message for a refused request.
    String requestsFull() {
        return ("the requests in progress of this client or connection use up its share of %d bytes"
                        + " (limits.request_heap_percent): retry soon, or use another member")
                .formatted(ordinary.requests().bytesMax());
    }

    /// The message for a connection that is closed, in the log.
    String inputsFull() {
        return ("the incomplete and unread requests of a client use up its share of %d bytes: a"
                        + " connection was closed")
                .formatted(ordinary.inputs().bytesMax());
    }

    /// The message for a refused stream.
    String openCallsFull() {
        return "the streams and lock waits of this client or connection use up its share of the"
                + " memory for open calls (limits.request_heap_percent): use another member";
    }

    /// The message for a response that cannot be sent. The request was carried out.
    String answersFull(long bytes) {
        return ("no room for a response of %d bytes in this client's share of %d bytes for unread"
                        + " responses (limits.response_heap_percent). If this was a write, it was"
                        + " applied. Request less at once, or use another member")
                .formatted(bytes, ordinary.responses().bytesMax());
    }
}
