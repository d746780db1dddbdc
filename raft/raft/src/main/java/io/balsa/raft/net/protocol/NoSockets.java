package io.balsa.raft.net.protocol;

import java.net.InetSocketAddress;

/// The protocol of a standalone member: it opens no sockets and reaches no peers.
public final class NoSockets implements TransportProtocol {
    @Override
    public String name() {
        return "alone";
    }

    @Override
    public boolean sendsHelloWithEachFrame() {
        return false;
    }

    @Override
    public Acceptor listen(
            InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams) {
        return new Acceptor() {
            @Override
            public int port() {
                return 0;
            }

            @Override
            public void close() {
                // Nothing is open.
            }
        };
    }

    @Override
    public OutboundStream dial(
            InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
        return new OutboundStream() {
            @Override
            public void open(StreamListener listener) {
                listener.onClosed(Disconnect.rejection("this member opens no connections"));
            }

            @Override
            public boolean isReady() {
                return false;
            }

            @Override
            public void write(OutboundFrame frame) {
                // Dropped, as on a broken connection.
            }

            @Override
            public void close(CloseReason closeReason, String why) {
                // Nothing is open.
            }
        };
    }
}
