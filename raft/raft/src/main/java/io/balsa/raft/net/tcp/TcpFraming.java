package io.balsa.raft.net.tcp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.text.PrintableText;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

/// The wire format of a connection. Both sides begin with [ConnectionPreface#preface()], and then
/// send records. Each record has a four-byte big-endian header: the length of the rest and, in the
/// highest bit, whether it is a frame or the reason for closing the connection.
final class TcpFraming {
    static final int HEAD_BYTES = Integer.BYTES;

    private static final int CLOSE_FLAG = 1 << 31;

    /// The first byte of a close message with [CloseReason#UNAVAILABLE].
    private static final int UNAVAILABLE = 1;

    private TcpFraming() {}

    /// Writes the preface, to be flushed with the next data. Failures go to the pipeline, here and
    /// in the methods below.
    static void open(Channel channel) {
        var preface = Unpooled.copiedBuffer(ConnectionPreface.TCP.preface(), US_ASCII);
        var unused = channel.write(preface, channel.voidPromise());
    }

    static void send(OutboundFrame frame, Channel channel) {
        var bytes = Math.toIntExact(frame.bytes());
        var record = channel.alloc().directBuffer(HEAD_BYTES + bytes);
        record.writeInt(bytes);
        frame.writeTo(record);
        var unused = channel.writeAndFlush(record, channel.voidPromise());
    }

    static ByteBuf closeMessage(CloseReason closeReason, String why) {
        var reason = Unpooled.copiedBuffer(PrintableText.brief(why), UTF_8);
        var head =
                Unpooled.buffer(HEAD_BYTES + 1)
                        .writeInt((1 + reason.readableBytes()) | CLOSE_FLAG)
                        .writeByte(closeReason == CloseReason.UNAVAILABLE ? UNAVAILABLE : 0);
        return Unpooled.wrappedBuffer(head, reason);
    }

    static Disconnect parseCloseMessage(byte[] bytes) {
        if (bytes.length == 0) {
            return Disconnect.CLOSED;
        }
        var reason = new String(bytes, 1, bytes.length - 1, UTF_8);
        return Disconnect.announced(bytes[0] == UNAVAILABLE, PrintableText.brief(reason));
    }

    static boolean isCloseMessage(int head) {
        return (head & CLOSE_FLAG) != 0;
    }

    static int length(int head) {
        return head & ~CLOSE_FLAG;
    }
}
