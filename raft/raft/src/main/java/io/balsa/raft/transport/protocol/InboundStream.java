package io.balsa.raft.transport.protocol;

/// An inbound stream, to which a protocol reports its events. Runs on the event loop only.
public interface InboundStream {
    /// The largest frame of a sender that has not completed the handshake. Its handshake or its
    /// request takes a few KiB.
    int UNIDENTIFIED_BYTES_MAX = 16 << 10;

    /// The largest frame that [#onFrame] accepts now.
    int frameBytesMax();

    /// Checks the sender of a frame for [#onRequest] before the rest of it is received, and closes
    /// the stream unless that is a member.
    ///
    /// @param start the first bytes of the frame, which contain its handshake
    void admitSender(byte[] start);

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
