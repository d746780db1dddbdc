package io.balsa.raft.transport.protocol;

/// An inbound stream, to which a protocol reports its events. Runs on the event loop only.
public interface InboundStream {
    /// Processes one frame. The first frame identifies the sender of all.
    void onFrame(byte[] bytes);

    /// Processes one frame that identifies its own sender.
    ///
    /// @param traffic the kind of traffic, according to the path of the request
    void onRequest(byte[] bytes, TrafficKind traffic);

    /// Closes the stream because the other side announced an oversized frame.
    void rejectOversize(long bytes);

    /// Closes the stream because `what` is invalid, and counts the rejection.
    void reject(CloseReason closeReason, String what);

    /// Closes the stream with a reason.
    void close(CloseReason closeReason, String why);

    /// The stream has ended.
    void onEnd();
}
