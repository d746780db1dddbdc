package io.balsa.raft.transport.tcp;

import io.balsa.raft.transport.protocol.ConnectionPreface;
import io.balsa.raft.transport.protocol.InboundStreams;
import io.balsa.raft.transport.protocol.ListeningSocket;
import io.balsa.raft.transport.protocol.SocketSettings;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.protocol.TransportProtocol.OutboundStream;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Frames over TCP. Each stream is a connection, and each frame a record.
public final class TcpProtocol implements TransportProtocol {
    /// The initial size of a socket read. It grows adaptively.
    private static final int READ_BYTES = 4 << 10;

    private static final int READ_BYTES_MAX = 256 << 10;

    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public boolean sendsHelloWithEachFrame() {
        return false;
    }

    @Override
    public Acceptor listen(
            InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams)
            throws IOException {
        return ListeningSocket.open(
                address,
                sockets,
                inboundStreams.connectionFilter(ConnectionPreface.TCP, sockets),
                accepted -> initialize(accepted, inboundStreams));
    }

    private static void initialize(Channel accepted, InboundStreams inboundStreams) {
        accepted.config()
                .setRecvByteBufAllocator(
                        new AdaptiveRecvByteBufAllocator(READ_BYTES, READ_BYTES, READ_BYTES_MAX));
        var line = new InboundTcpStream(accepted, inboundStreams);
        accepted.pipeline().addLast(new TcpFrameDecoder(line, line::frameBytesMax));
    }

    @Override
    public OutboundStream dial(
            InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
        return new OutboundTcpStream(address, sockets);
    }
}
