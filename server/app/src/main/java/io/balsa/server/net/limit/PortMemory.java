package io.balsa.server.net.limit;

import io.balsa.server.net.limit.ClientPortLimits.Memory;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.CallClassifier.Reserve;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/// The memory budgets for the messages of all clients of a port, and the errors for when they are
/// exhausted. Each kind of work has its own budgets, so it never competes with another kind.
///
/// @param exhaustion completes if the JVM runs out of memory despite the budgets
public record PortMemory(
        Budgets ordinary,
        Budgets renewals,
        Budgets probes,
        CompletableFuture<Throwable> exhaustion) {
    /// The budgets of a reserve are this fraction of the ordinary ones.
    private static final int RESERVE_DIVISOR = 16;

    /// Larger than the request budget, so that a request is rejected with a message before its
    /// connection is closed.
    private static final int INPUTS_PER_REQUESTS = 2;

    /// The budgets of one kind of work.
    ///
    /// @param requests for requests that have arrived, completely or partly, and have no response
    /// @param openCalls for calls that stay open, such as streams
    /// @param inputs for received bytes that no service has read yet
    /// @param responses for responses that clients have not read yet
    public record Budgets(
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

        private void resizeTo(Budgets other) {
            requests.resize(other.requests.bytesMax());
            openCalls.resize(other.openCalls.bytesMax());
            inputs.resize(other.inputs.bytesMax());
            responses.resize(other.responses.bytesMax());
        }
    }

    /// Renewals get a larger budget for open calls, because every client may have a keep-alive
    /// stream.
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

    void resize(Memory limits) {
        var sized = of(limits);
        ordinary.resizeTo(sized.ordinary);
        renewals.resizeTo(sized.renewals);
        probes.resizeTo(sized.probes);
    }

    public MemoryBudget requests(Classification call) {
        return budgets(call.reserve()).requests().of(call.owner(), call.isTrusted());
    }

    public MemoryBudget openCalls(Classification call) {
        return budgets(call.reserve()).openCalls().of(call.owner(), call.isTrusted());
    }

    public MemoryBudget inputs(Classification call) {
        return budgets(call.reserve()).inputs().of(call.owner(), call.isTrusted());
    }

    public MemoryBudget responses(Classification call) {
        return budgets(call.reserve()).responses().of(call.owner(), call.isTrusted());
    }

    private Budgets budgets(Reserve reserve) {
        return switch (reserve) {
            case NONE -> ordinary;
            case RENEWAL -> renewals;
            case PROBE -> probes;
        };
    }

    /// Checks whether a failure was caused by an [OutOfMemoryError], after which other failures may
    /// have gone unnoticed.
    public void checkOutOfMemory(@Nullable Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                exhaustion.complete(cause);
            }
        }
    }

    /// The message for a rejected request.
    public String requestsFull() {
        return ("the requests in progress of this client or connection exceed its"
                        + " share of %d bytes (limits.request_heap_percent): retry later,"
                        + " or use another member")
                .formatted(ordinary.requests().bytesMax());
    }

    /// The message for a connection that is closed, in the log.
    public String inputsFull() {
        return ("closed a connection: the client's incomplete and unread requests"
                        + " exceed its share of %d bytes")
                .formatted(ordinary.inputs().bytesMax());
    }

    /// The message for a rejected stream.
    public String openCallsFull() {
        return "the streams and lock waits of this client or connection exceed"
                + " its share of the memory for open calls"
                + " (limits.request_heap_percent): use another member";
    }

    /// The message for a response that cannot be sent. The request was executed.
    public String responsesFull(long bytes) {
        return ("a response of %d bytes exceeds this client's share of %d bytes"
                        + " for unread responses (limits.response_heap_percent). If this"
                        + " was a write, it was applied. Request less data, or use another"
                        + " member")
                .formatted(bytes, ordinary.responses().bytesMax());
    }
}
