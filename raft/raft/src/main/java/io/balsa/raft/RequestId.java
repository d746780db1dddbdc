package io.balsa.raft;

import java.util.UUID;

/// Identifies a command through all its retries, on any member: see [ExactlyOnce].
///
/// A session belongs to one group. Get a client's first id from [RaftNode#newRequestId], and the
/// others from [#next]. Several may be in flight. The group remembers up to 1,024 results for each
/// session, until the client [acknowledges][RequestOptions#exactlyOnce(RequestId, long)] them. It
/// fails a request with [RaftException.SessionExpired] if it can no longer tell whether it is a
/// retry.
///
/// @param session random, and the same for all commands of one client
/// @param serial the number of the command in its session
/// @param seenIndex an index that was committed before the session began. It tells a new session
///   from one that was forgotten
public record RequestId(UUID session, long serial, long seenIndex) {
    public RequestId {
        if (serial < 0 || serial == Long.MAX_VALUE || seenIndex <= 0) {
            throw new IllegalArgumentException(
                    "invalid request id: serial %d, index %d".formatted(serial, seenIndex));
        }
    }

    /// The id of the session's next command.
    public RequestId next() {
        return new RequestId(session, serial + 1, seenIndex);
    }
}
