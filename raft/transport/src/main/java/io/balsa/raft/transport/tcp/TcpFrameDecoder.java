package io.balsa.raft.transport.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.transport.PrintableText;
import io.balsa.raft.transport.protocol.ConnectionPreface;
import io.balsa.raft.transport.protocol.InboundFrame;
import io.balsa.raft.transport.protocol.OutboundChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import org.jspecify.annotations.Nullable;

/// Splits the received bytes into records. Runs on the event loop only.
final class TcpFrameDecoder extends ChannelInboundHandlerAdapter {
    /// Receives the decoded input, on the event loop.
    interface Listener {
        /// The other side has sent the right preface.
        void onOpening();

        void onFrame(byte[] frame);

        /// The other side is closing the connection, for this reason.
        void onFarewell(String why);

        /// The other side announced an oversized frame. The last call.
        void onOversize(int bytes);

        /// The other side uses another protocol. The last call.
        void onStranger();

        /// The channel's writability has changed.
        void onRoom();

        /// The connection is closed.
        void onEnd(String reason);
    }

    private static final int FAREWELL_BYTES_MAX = 4 << 10;

    private final Listener listener;
    private final int bytesMax;
    private int openingRead;
    private int headRead;
    private int head;
    private @Nullable InboundFrame content;
    private boolean isOver;

    /// @param bytesMax the largest frame
    TcpFrameDecoder(Listener listener, int bytesMax) {
        this.listener = listener;
        this.bytesMax = bytesMax;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var arrived = (ByteBuf) message;
        try {
            while (arrived.isReadable() && !isOver) {
                take(arrived);
            }
        } finally {
            arrived.release();
        }
    }

    private void take(ByteBuf arrived) {
        if (openingRead < ConnectionPreface.TCP.opening().length()) {
            takeOpening(arrived.readByte());
        } else if (content == null) {
            takeHead(arrived);
        } else {
            content.add(arrived);
        }
        if (content != null && content.isWhole()) {
            var bytes = content.bytes();
            content = null;
            onRecord(bytes);
        }
    }

    private void takeOpening(byte next) {
        var opening = ConnectionPreface.TCP.opening();
        if (next != opening.charAt(openingRead)) {
            isOver = true;
            listener.onStranger();
        } else if (++openingRead == opening.length()) {
            listener.onOpening();
        }
    }

    private void takeHead(ByteBuf arrived) {
        head = head << Byte.SIZE | arrived.readUnsignedByte();
        if (++headRead < TcpFraming.HEAD_BYTES) {
            return;
        }
        headRead = 0;
        var length = TcpFraming.length(head);
        if (length > (TcpFraming.isFarewell(head) ? FAREWELL_BYTES_MAX : bytesMax)) {
            isOver = true;
            listener.onOversize(length);
        } else {
            content = new InboundFrame(length);
        }
    }

    private void onRecord(byte[] bytes) {
        if (TcpFraming.isFarewell(head)) {
            isOver = true;
            listener.onFarewell(PrintableText.brief(new String(bytes, UTF_8)));
        } else {
            listener.onFrame(bytes);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        listener.onRoom();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            end(OutboundChannel.reason(handshake.cause()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("it closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(OutboundChannel.reason(cause));
        var _ = context.close();
    }

    private void end(String reason) {
        isOver = true;
        listener.onEnd(reason);
    }
}
