package io.balsa.raft.transport.tcp;

import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.Disconnect;
import io.balsa.raft.transport.protocol.OutboundChannel;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.balsa.raft.transport.protocol.SocketSettings;
import io.balsa.raft.transport.protocol.TransportProtocol.OutboundStream;
import io.balsa.raft.transport.protocol.TransportProtocol.StreamListener;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;

import java.net.InetSocketAddress;

/// A connection to another member. Runs on the event loop only.
final class OutboundTcpStream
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
                        "it does not respond with frames over TCP: use its peer address, not its"
                                + " client address, and give all members the same raft.transport"));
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
