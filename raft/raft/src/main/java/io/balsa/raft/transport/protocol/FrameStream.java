package io.balsa.raft.transport.protocol;

/// Sends frames to one other process, in order. Runs on the event loop only.
public interface FrameStream {
    /// Whether another frame can be written without buffering it.
    boolean isReady();

    void write(OutboundFrame frame);

    /// Closes the stream, and tells the other side why, if the protocol allows that.
    void close(CloseReason closeReason, String why);
}
