package io.balsa.client;

/// How much a client accepts at a time. Beyond that, calls fail at once with
/// [FailureReason#OVERLOADED].
///
/// @param inFlightCallsMax calls of all kinds without an answer
/// @param pendingWritesMax writes from the oldest one without an answer to the newest; the store
///   forgets the answers of a session beyond [#SESSION_RESPONSES_MAX]
/// @param responseBytesMax bytes of one answer
public record ClientLimits(int inFlightCallsMax, int pendingWritesMax, int responseBytesMax) {
    /// How many answers the store remembers for one session.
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
                    "%d unanswered writes: the store remembers the answers of %d"
                            .formatted(pendingWritesMax, SESSION_RESPONSES_MAX));
        }
    }
}
