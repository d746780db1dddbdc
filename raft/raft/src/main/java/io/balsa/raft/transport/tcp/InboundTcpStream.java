package io.balsa.raft.transport.tcp;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.Disconnect;
import io.balsa.raft.transport.protocol.FrameStream;
import io.balsa.raft.transport.protocol.GracefulClose;
import io.balsa.raft.transport.protocol.InboundStream;
import io.balsa.raft.transport.protocol.InboundStreams;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

/// A connection from another member. Runs on the event loop only.
final class InboundTcpStream implements FrameStream, TcpFrameDecoder.Listener {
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
