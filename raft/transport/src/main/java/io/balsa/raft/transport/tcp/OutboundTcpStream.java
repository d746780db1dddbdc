package io.balsa.raft.transport.tcp;

import io.balsa.raft.transport.protocol.CloseReason;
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
    /// Answers are small.
    private static final int ANSWER_BYTES_MAX = 64 << 10;

    /// How much may wait for the socket. Above the upper limit there is no room until the lower
    /// limit is reached. A frame of the usual size is sent at once.
    private static final WriteBufferWaterMark WAITING_BYTES =
            new WriteBufferWaterMark(128 << 10, 512 << 10);

    private final OutboundChannel connection;

    OutboundTcpStream(InetSocketAddress address, SocketSettings sockets) {
        this.connection = new OutboundChannel(address, sockets, this);
    }

    @Override
    public void open(StreamListener answers) {
        connection.open(answers, new TcpFrameDecoder(this, ANSWER_BYTES_MAX));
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
    public void onOpening() {}

    @Override
    public void onFrame(byte[] frame) {
        if (!connection.isClosed()) {
            connection.answers().onFrame(frame);
        }
    }

    @Override
    public void onFarewell(String why) {
        onEnd(why);
    }

    @Override
    public void onOversize(int bytes) {
        onEnd("it answers with %d bytes, %d are the most".formatted(bytes, ANSWER_BYTES_MAX));
    }

    @Override
    public void onStranger() {
        onEnd("it does not answer in frames over TCP: give all members the same raft.transport");
    }

    @Override
    public void onRoom() {
        if (isReady()) {
            connection.answers().onReady();
        }
    }

    @Override
    public void onEnd(String reason) {
        connection.end(reason);
    }

    @Override
    public void close(CloseReason closeReason, String why) {
        connection.close();
    }
}
