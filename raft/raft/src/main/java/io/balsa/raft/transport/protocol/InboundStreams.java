package io.balsa.raft.transport.protocol;

import io.netty.channel.ChannelHandler;

/// Accepts streams from other processes. Runs on the event loop only.
public interface InboundStreams {
    /// Registers a new inbound stream.
    ///
    /// @param address the remote address, for log messages
    InboundStream receive(FrameStream stream, Object address);

    /// A handler for the pipeline of a listening socket. It accepts only connections that
    /// `detector` accepts.
    ChannelHandler connectionFilter(ProtocolDetector detector, SocketSettings sockets);
}
