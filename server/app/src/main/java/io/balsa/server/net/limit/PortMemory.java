package io.balsa.server.net.limit;

import io.balsa.server.service.memory.Ledger;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/// The memory of a port's clients, and the errors for when it is exhausted.
///
/// @param exhaustion completes if the JVM runs out of memory despite the ledger
public record PortMemory(Ledger ledger, CompletableFuture<Throwable> exhaustion) {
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
        return ledger.exceededBy("the requests in progress") + ": retry later, or send less";
    }

    /// The message for a request that would not fit even if it were the only one.
    public String neverFits() {
        return ledger.exceededBy("the bytes of a single request")
                + ": send less, or raise the heap";
    }

    /// The message for a connection that is closed, in the log.
    public String inputsFull() {
        return "closed a connection: " + ledger.exceededBy("the incomplete and unread requests");
    }

    /// The message for a rejected stream.
    public String openCallsFull() {
        return ledger.exceededBy("the streams and lock waits") + ": use another member";
    }

    /// The message for a response that cannot be sent. The request was executed.
    public String responsesFull(long bytes) {
        return ledger.exceededBy("the unread responses")
                + ". This one has %d bytes. If this was a write, it was applied.".formatted(bytes)
                + " Request less data, or use another member";
    }
}
