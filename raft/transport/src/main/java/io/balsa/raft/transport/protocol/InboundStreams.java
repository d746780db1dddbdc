package io.balsa.raft.transport.protocol;

import io.netty.channel.ChannelHandler;

/// Accepts streams from other processes. Runs on the event loop only.
public interface InboundStreams {
    /// A new stream from another process.
    ///
    /// @param address the address of the other side, for messages
    InboundStream receive(FrameStream stream, Object address);

    /// A handler for the pipeline of a listening socket. It accepts only connections that
    /// `detector` accepts.
    ChannelHandler connectionFilter(ProtocolDetector detector);
}
