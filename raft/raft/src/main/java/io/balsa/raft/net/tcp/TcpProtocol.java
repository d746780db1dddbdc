package io.balsa.raft.net.tcp;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.GracefulClose;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.InboundStreams.InboundStream;
import io.balsa.raft.net.protocol.ListeningSocket;
import io.balsa.raft.net.protocol.OutboundChannel;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.balsa.raft.net.protocol.TransportProtocol.OutboundStream;
import io.balsa.raft.net.protocol.TransportProtocol.StreamListener;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;

import org.jspecify.annotations.Nullable;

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

    /// A connection from another member. Runs on the event loop only.
    static final class InboundTcpStream implements FrameStream, TcpFrameDecoder.Listener {
        private final Channel channel;
        private final InboundStreams inboundStreams;
        private @Nullable InboundStream inbound;

        InboundTcpStream(Channel channel, InboundStreams inboundStreams) {
            this.channel = channel;
            this.inboundStreams = inboundStreams;
        }

        /// Before that, the connection belongs to the connection filter.
        @Override
        public void onPreface() {
            inbound = inboundStreams.receive(this, channel.remoteAddress());
            TcpFraming.open(channel);
        }

        @Override
        public void onFrame(byte[] frame) {
            inbound().onFrame(frame);
        }

        @Override
        public void onCloseMessage(Disconnect disconnect) {
            inbound().close(CloseReason.DONE, disconnect.reason());
        }

        @Override
        public void onOversize(int bytes) {
            inbound().rejectOversize(bytes);
        }

        /// The connection filter has already rejected connections with the wrong preface.
        @Override
        public void onWrongPreface() {
            var unused = channel.close();
        }

        /// The code that responds checks writability itself.
        @Override
        public void onWritabilityChanged() {}

        @Override
        public void onEnd(Disconnect disconnect) {
            if (inbound != null) {
                inbound.onEnd();
            }
        }

        int frameBytesMax() {
            return inbound().frameBytesMax();
        }

        private InboundStream inbound() {
            return requireNonNull(inbound, "records follow the preface");
        }

        @Override
        public boolean isReady() {
            return channel.isWritable();
        }

        @Override
        public void write(OutboundFrame frame) {
            TcpFraming.send(frame, channel);
        }

        @Override
        public void close(CloseReason closeReason, String why) {
            GracefulClose.sendAndClose(channel, TcpFraming.closeMessage(closeReason, why));
        }
    }

    /// A connection to another member. Runs on the event loop only.
    static final class OutboundTcpStream
            implements OutboundStream, OutboundChannel.FrameWriter, TcpFrameDecoder.Listener {
        /// The write buffer's water marks: above the high one, the channel is unwritable until it
        /// drains to the low one. A frame of the target size is written in one go.
        private static final WriteBufferWaterMark WAITING_BYTES =
                new WriteBufferWaterMark(128 << 10, 512 << 10);

        private final OutboundChannel connection;
        private final int frameBytesMax;

        OutboundTcpStream(InetSocketAddress address, SocketSettings sockets) {
            this.connection = new OutboundChannel(address, sockets, this);
            this.frameBytesMax = sockets.limits().frameBytesMax();
        }

        @Override
        public void open(StreamListener listener) {
            connection.open(listener, new TcpFrameDecoder(this, () -> frameBytesMax));
        }

        @Override
        public void onConnected(Channel connected) {
            connected.config().setWriteBufferWaterMark(WAITING_BYTES);
            TcpFraming.open(connected);
        }

        @Override
        public boolean isReady() {
            return connection.isReady();
        }

        @Override
        public void write(OutboundFrame frame) {
            connection.write(frame);
        }

        @Override
        public void send(OutboundFrame frame, Channel connected) {
            TcpFraming.send(frame, connected);
        }

        @Override
        public void onPreface() {}

        @Override
        public void onFrame(byte[] frame) {
            if (!connection.isClosed()) {
                connection.listener().onFrame(frame);
            }
        }

        @Override
        public void onCloseMessage(Disconnect disconnect) {
            onEnd(disconnect);
        }

        @Override
        public void onOversize(int bytes) {
            onEnd(
                    Disconnect.rejection(
                            "it responded with %d bytes, but the limit is %d"
                                    .formatted(bytes, frameBytesMax)));
        }

        @Override
        public void onWrongPreface() {
            onEnd(
                    Disconnect.rejection(
                            "it does not respond with frames over TCP: use its peer"
                                    + " address, not its client address, and give all members the"
                                    + " same raft.transport"));
        }

        @Override
        public void onWritabilityChanged() {
            if (isReady()) {
                connection.listener().onReady();
            }
        }

        @Override
        public void onEnd(Disconnect disconnect) {
            connection.end(disconnect);
        }

        @Override
        public void close(CloseReason closeReason, String why) {
            connection.close();
        }
    }
}
