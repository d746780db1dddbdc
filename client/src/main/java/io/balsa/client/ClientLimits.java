package io.balsa.client;

/// Client-side limits. A call that exceeds a concurrency limit waits for its turn, within its
/// timeout. Only if 100,000 are waiting already does it fail with [FailureReason#OVERLOADED].
///
/// @param inFlightCallsMax maximum number of calls in flight
/// @param pendingWritesMax maximum number of writes from the oldest pending one to the newest; at
///   most [#SESSION_RESPONSES_MAX]
/// @param responseBytesMax maximum size of a response; a larger one fails with
///   [FailureReason#TOO_LARGE]
public record ClientLimits(int inFlightCallsMax, int pendingWritesMax, int responseBytesMax) {
    /// The number of responses that the store caches per session to deduplicate retries.
    public static final int SESSION_RESPONSES_MAX = 256;

    public static final ClientLimits DEFAULT =
            new ClientLimits(1_024, SESSION_RESPONSES_MAX, 64 << 20);

    /// @throws IllegalArgumentException if a value is invalid; the message says why
    public ClientLimits {
        if (inFlightCallsMax < 1 || pendingWritesMax < 1 || responseBytesMax < 1) {
            throw new IllegalArgumentException("every limit must be positive");
        }
        if (pendingWritesMax > SESSION_RESPONSES_MAX) {
            throw new IllegalArgumentException(
                    "%d pending writes: the store caches at most %d responses per session"
                            .formatted(pendingWritesMax, SESSION_RESPONSES_MAX));
        }
    }
}
