package io.balsa.raft.net.tcp;

import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.InboundFrame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import org.jspecify.annotations.Nullable;

import java.util.function.IntSupplier;

/// Splits the received bytes into records. Runs on the event loop only.
final class TcpFrameDecoder extends ChannelInboundHandlerAdapter {
    /// Receives the decoded input, on the event loop.
    interface Listener {
        /// The other side has sent the right preface.
        void onPreface();

        void onFrame(byte[] frame);

        /// The other side is closing the connection, for this reason.
        void onCloseMessage(Disconnect disconnect);

        /// The other side announced an oversized frame. The last call.
        void onOversize(int bytes);

        /// The other side uses another protocol. The last call.
        void onWrongPreface();

        /// The channel's writability has changed.
        void onWritabilityChanged();

        /// The connection is closed.
        void onEnd(Disconnect disconnect);
    }

    private static final int CLOSE_MESSAGE_BYTES_MAX = 4 << 10;

    private final Listener listener;
    private final IntSupplier bytesMax;
    private int prefaceRead;
    private int headRead;
    private int head;
    private @Nullable InboundFrame content;
    private boolean isClosed;

    /// @param bytesMax the largest frame that may come next
    TcpFrameDecoder(Listener listener, IntSupplier bytesMax) {
        this.listener = listener;
        this.bytesMax = bytesMax;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var arrived = (ByteBuf) message;
        try {
            while (arrived.isReadable() && !isClosed) {
                take(arrived);
            }
        } finally {
            arrived.release();
        }
    }

    private void take(ByteBuf arrived) {
        if (prefaceRead < ConnectionPreface.TCP.preface().length()) {
            takePreface(arrived.readByte());
        } else if (content == null) {
            takeHead(arrived);
        } else {
            content.add(arrived);
        }
        if (content != null && content.isComplete()) {
            var bytes = content.bytes();
            content = null;
            onRecord(bytes);
        }
    }

    private void takePreface(byte next) {
        var preface = ConnectionPreface.TCP.preface();
        if (next != preface.charAt(prefaceRead)) {
            isClosed = true;
            listener.onWrongPreface();
        } else if (++prefaceRead == preface.length()) {
            listener.onPreface();
        }
    }

    private void takeHead(ByteBuf arrived) {
        head = head << Byte.SIZE | arrived.readUnsignedByte();
        if (++headRead < TcpFraming.HEAD_BYTES) {
            return;
        }
        headRead = 0;
        var length = TcpFraming.length(head);
        if (length
                > (TcpFraming.isCloseMessage(head)
                        ? CLOSE_MESSAGE_BYTES_MAX
                        : bytesMax.getAsInt())) {
            isClosed = true;
            listener.onOversize(length);
        } else {
            content = new InboundFrame(length);
        }
    }

    private void onRecord(byte[] bytes) {
        if (TcpFraming.isCloseMessage(head)) {
            isClosed = true;
            listener.onCloseMessage(TcpFraming.parseCloseMessage(bytes));
        } else {
            listener.onFrame(bytes);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        listener.onWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            end(Disconnect.of(handshake.cause()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(Disconnect.CLOSED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(Disconnect.of(cause));
        var unused = context.close();
    }

    private void end(Disconnect disconnect) {
        isClosed = true;
        listener.onEnd(disconnect);
    }
}
