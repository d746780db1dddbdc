package io.balsa.raft.net.protocol;

/// Why a member closes a stream. Each protocol has its own codes for these.
public enum CloseReason {
    /// The stream is no longer needed.
    DONE,
    /// The other side did not complete the handshake in time.
    HANDSHAKE_TIMEOUT,
    /// The handshake was rejected.
    HANDSHAKE_REJECTED,
    /// The received data is invalid.
    MALFORMED,
    /// The received data is larger than allowed.
    OVERSIZE,
    /// The other side does not read its responses.
    NOT_READING,
    /// The same member has opened a newer stream for this traffic.
    REPLACED,
    /// This process is shutting down, or is not a member yet.
    UNAVAILABLE
}
