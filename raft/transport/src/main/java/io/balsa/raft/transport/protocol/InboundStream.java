package io.balsa.raft.transport.protocol;

/// A stream from another process, as its protocol reports on it. Runs on the event loop only.
public interface InboundStream {
    /// Processes one frame. The first one names the sender of all.
    void onFrame(byte[] bytes);

    /// Processes one frame that names its own sender.
    ///
    /// @param traffic the kind of traffic, according to the path of the request
    void onRequest(byte[] bytes, TrafficKind traffic);

    /// Closes the stream because the other side announces a frame of this size.
    void rejectOversize(long bytes);

    /// Closes the stream because `what` is invalid, and counts that.
    void refuse(CloseReason closeReason, String what);

    /// Closes the stream with a reason.
    void close(CloseReason closeReason, String why);

    /// The stream has ended.
    void onEnd();
}
