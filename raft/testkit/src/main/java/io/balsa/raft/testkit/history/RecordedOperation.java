package io.balsa.raft.testkit.history;

import org.jspecify.annotations.Nullable;

/// One operation of a client on one object. It took effect between `invokedNanos` and
/// `returnedNanos`. If its result is unknown, it took effect at any time after `invokedNanos`, or
/// never.
///
/// @param client the client; it starts an operation when the last one has ended or is left open
/// @param key the object
/// @param returnedNanos [#NEVER] if it is open
/// @param output the result; null if it is open
public record RecordedOperation<I, O>(
        int client,
        String key,
        I input,
        long invokedNanos,
        long returnedNanos,
        @Nullable O output) {
    /// The return time of an operation without a result.
    public static final long NEVER = Long.MAX_VALUE;

    public RecordedOperation {
        if ((output == null) != (returnedNanos == NEVER)) {
            throw new IllegalArgumentException(
                    "an operation has a result if and only if it has returned");
        }
        if (returnedNanos < invokedNanos) {
            throw new IllegalArgumentException("an operation returns after it was invoked");
        }
    }

    /// Whether its result is unknown.
    public boolean isOpen() {
        return output == null;
    }

    @Override
    public String toString() {
        return "client %d, %s: %s %s".formatted(client, key, input, isOpen() ? "…" : "→ " + output)
                + " [%d, %s]".formatted(invokedNanos, isOpen() ? "?" : returnedNanos);
    }
}
