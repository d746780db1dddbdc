package io.balsa.raft.net.protocol;

import io.balsa.raft.spi.Transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/// Carries the transport's frames from one process to another: gRPC, HTTP or TCP.
///
/// It has no policy: the transport decides who may connect, and owns the timeouts.
public interface TransportProtocol extends Transport.Protocol {
    /// One short word, for names of threads.
    String name();

    /// Its name for the TLS extension ALPN (RFC 7301), such as `h2`.
    default List<String> applicationProtocols() {
        return List.of();
    }

    /// Whether each frame identifies its sender. Otherwise only the first frame of a stream does.
    boolean sendsHelloWithEachFrame();

    /// Starts listening for other members, and passes their connections to `inboundStreams`.
    ///
    /// @throws IOException if it cannot listen on `address`
    Acceptor listen(
            InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams)
            throws IOException;

    /// A stream to the member at `address`, for one kind of traffic. It connects when it is opened.
    OutboundStream dial(InetSocketAddress address, TrafficKind traffic, SocketSettings sockets);

    /// A listening socket.
    interface Acceptor {
        /// The port. If port 0 was requested, the one that the operating system chose. -1 for a
        /// Unix socket.
        int port();

        /// Stops listening, and closes open connections after a short grace period.
        void close();
    }

    /// A stream to another member.
    interface OutboundStream extends FrameStream {
        /// Connects. All events are reported to `listener`, on the event loop. Frames may be
        /// written immediately.
        void open(StreamListener listener);
    }

    /// Events of a stream, reported on the transport's event loop.
    interface StreamListener {
        void onFrame(byte[] frame);

        /// The stream is writable again after [FrameStream#isReady()] was false.
        void onReady();

        /// The stream has ended, for whatever reason. The last call.
        void onClosed(Disconnect disconnect);
    }

    /// Sends frames to one other process, in order. Runs on the event loop only.
    interface FrameStream {
        /// Whether another frame can be written without buffering it.
        boolean isReady();

        void write(OutboundFrame frame);

        /// Closes the stream, and tells the other side why, if the protocol allows that.
        void close(CloseReason closeReason, String why);
    }
}
