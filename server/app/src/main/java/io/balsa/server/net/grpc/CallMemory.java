package io.balsa.server.net.grpc;

import io.balsa.server.net.limit.MemoryBudget;
import io.balsa.server.net.limit.Reservation;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.RequestMemory;

import org.jspecify.annotations.Nullable;

/// Accounts for the memory of one gRPC call: its request until the service responds, and its
/// response until it is written. Thread-safe.
final class CallMemory {
    /// The approximate memory of a call with the usual headers, and the size of those.
    private static final int CALL_BYTES = 4 << 10;

    private static final int USUAL_HEADER_BYTES = 1 << 10;

    /// The approximate memory of each message to the client, in addition to its bytes.
    private static final int MESSAGE_BYTES = 700;

    private final GrpcConnection connection;
    private final Classification owner;
    private final boolean isStream;
    private final long callBytes;
    private final Reservation request;
    private final Reservation responses;

    // Guarded by this.

    /// Replaces `request` for a long-lived call; `request` then covers only incoming messages.
    private @Nullable Reservation open;

    private boolean isReleased;

    /// @param isStream whether the client may send several messages
    CallMemory(
            GrpcConnection connection, Classification owner, boolean isStream, long headerBytes) {
        this.callBytes = CALL_BYTES + Math.max(0, headerBytes - USUAL_HEADER_BYTES);
        this.connection = connection;
        this.owner = owner;
        this.isStream = isStream;
        this.request = connection.requests(owner).reservation();
        this.responses = responseBudget().reservation();
    }

    /// Reserves the memory of the call itself, and returns whether that succeeded.
    boolean admit() {
        return isStream ? stayOpen(0) : request.add(callBytes);
    }

    /// For the client's messages.
    Reservation request() {
        return request;
    }

    MemoryBudget responseBudget() {
        return connection.responses(owner);
    }

    /// See [RequestMemory#stayOpen].
    synchronized boolean stayOpen(long bytes) {
        if (isReleased) {
            return true;
        }
        open = open == null ? connection.openCalls(owner).reservation() : open;
        if (!open.resize(callBytes + bytes)) {
            return false;
        }
        if (!isStream) {
            request.release();
        }
        return true;
    }

    /// Reserves memory for a message to the client.
    ///
    /// @return releases the memory; null if the budgets are exhausted
    synchronized @Nullable Runnable reserveResponse(long bytes) {
        // A call stays in memory until its client has read the response.
        var total = bytes + (open == null ? callBytes : MESSAGE_BYTES);
        if (responses.add(total)) {
            return () -> responses.shrink(total);
        }
        var fallback = connection.fallbackResponses().reservation();
        return fallback.add(MESSAGE_BYTES + bytes) ? fallback::release : null;
    }

    /// The bytes of the responses that wait in the shared budget.
    long unsentBytes() {
        return responses.bytes();
    }

    /// The service no longer holds any request.
    synchronized void releaseRequest() {
        isReleased = true;
        request.end();
        if (open != null) {
            open.end();
        }
    }
}
