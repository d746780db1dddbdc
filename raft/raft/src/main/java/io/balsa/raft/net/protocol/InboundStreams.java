package io.balsa.raft.net.protocol;

import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.netty.buffer.ByteBuf;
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

    /// An inbound stream, to which a protocol reports its events. Runs on the event loop only.
    interface InboundStream {
        /// The largest frame of a sender that has not completed the handshake. Its handshake or its
        /// request takes a few KiB.
        int UNIDENTIFIED_BYTES_MAX = 16 << 10;

        /// The largest frame that [#onFrame] accepts now.
        int frameBytesMax();

        /// Checks the sender of a frame for [#onRequest] before the rest of it is received, and
        /// closes the stream unless that is a member.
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

    /// Detects a protocol from the first bytes of a connection, and rejects connections that use
    /// another one.
    interface ProtocolDetector {
        /// Classifies the first bytes of a connection, without consuming them. Called again with
        /// more bytes as long as the verdict is [Verdict.NeedMoreBytes].
        Verdict detect(ByteBuf received);

        /// What to do with a connection.
        sealed interface Verdict {
            /// More bytes are needed.
            record NeedMoreBytes() implements Verdict {}

            /// It uses the protocol.
            record Accepted() implements Verdict {}

            /// It uses another protocol, and is closed.
            ///
            /// @param why the reason, for the log
            /// @param closeMessage what to send before closing, in a protocol that the other side
            ///   should understand; may be empty
            record Rejected(String why, ByteBuf closeMessage) implements Verdict {}
        }
    }
}
