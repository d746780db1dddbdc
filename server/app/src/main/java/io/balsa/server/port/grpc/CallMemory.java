package io.balsa.server.port.grpc;

import static java.util.Objects.requireNonNullElseGet;

import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.runtime.memory.Payer;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.limit.ClientConnection;

import org.jspecify.annotations.Nullable;

/// Accounts for the memory of one gRPC call: its request until the service responds, and its
/// response until it is written. Thread-safe.
final class CallMemory {
    /// The approximate memory of a call with the usual headers or the usual response, and the sizes
    /// of those. So a call that has been admitted is never denied such a response.
    private static final int CALL_BYTES = 4 << 10;

    private static final int USUAL_HEADER_BYTES = 1 << 10;
    private static final int USUAL_RESPONSE_BYTES = 2_500;

    /// The approximate memory of each message to the client, in addition to its bytes.
    private static final int MESSAGE_BYTES = 700;

    private final ClientConnection client;
    private final Payer owner;
    private final boolean isStream;
    private final long callBytes;
    private final boolean isAdmitted;
    private final Reservation request;
    private final Reservation largeRequest;
    private final MemoryBudget responseBudget;
    private final Reservation responses;

    // Guarded by this.

    /// Replaces `request` for a long-lived call; `request` then covers only incoming messages.
    private @Nullable Reservation open;

    private boolean isReleased;

    /// Whether the response has taken over `request`.
    private boolean isResponding;

    /// @param isStream whether the client may send several messages
    CallMemory(ClientConnection client, Payer owner, boolean isStream, long headerBytes) {
        this.callBytes = CALL_BYTES + Math.max(0, headerBytes - USUAL_HEADER_BYTES);
        this.client = client;
        this.owner = owner;
        this.isStream = isStream;
        this.responseBudget = owner.budget(Account.RESPONSES);
        this.responses = responseBudget.reservation();
        var requests = owner.budget(Account.REQUESTS);
        var first = client.reserve(requests, isStream ? 0 : callBytes);
        this.request = requireNonNullElseGet(first, requests::reservation);
        this.largeRequest = requests.reservation();
        this.isAdmitted = first != null && (!isStream || stayOpen(0));
    }

    /// Whether there was memory for the call itself.
    boolean isAdmitted() {
        return isAdmitted;
    }

    /// For the client's messages as they arrive. It may be in the connection's allowance.
    Reservation request() {
        return request;
    }

    /// For the whole of a large message, which can wait for it.
    Reservation largeRequest() {
        return largeRequest;
    }

    long requestBytes() {
        return request.bytes() + largeRequest.bytes();
    }

    /// The service no longer holds the latest message.
    void releaseMessage() {
        request.release();
        largeRequest.release();
    }

    MemoryBudget responseBudget() {
        return responseBudget;
    }

    /// See [RequestMemory#stayOpen].
    synchronized boolean stayOpen(long bytes) {
        if (isReleased) {
            return true;
        }
        open = open == null ? owner.budget(Account.STREAMS).reservation() : open;
        if (!open.resize(callBytes + bytes)) {
            return false;
        }
        if (!isStream) {
            releaseMessage();
        }
        return true;
    }

    /// Reserves memory for a message to the client.
    ///
    /// @return releases the memory; null if the budgets are exhausted
    synchronized @Nullable Runnable reserveResponse(long bytes) {
        // A call stays in memory until its client has read the response.
        if (open == null && !isReleased && bytes <= USUAL_RESPONSE_BYTES) {
            isResponding = true;
            return request::end;
        }
        var total = bytes + (open == null ? callBytes : MESSAGE_BYTES);
        if (responses.add(total)) {
            return () -> responses.shrink(total);
        }
        var own = client.allowance().reservation();
        return own.add(MESSAGE_BYTES + bytes) ? own::release : null;
    }

    /// The bytes of the responses that wait in the shared budget.
    long unsentBytes() {
        return responses.bytes();
    }

    /// The service no longer holds any request.
    synchronized void releaseRequest() {
        isReleased = true;
        if (!isResponding) {
            request.end();
        }
        largeRequest.end();
        responseBudget.settle();
        if (open != null) {
            open.end();
        }
    }
}
