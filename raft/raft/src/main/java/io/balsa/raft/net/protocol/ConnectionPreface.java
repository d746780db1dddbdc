package io.balsa.raft.net.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector;
import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector.Verdict;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

import org.jspecify.annotations.Nullable;

/// The protocols that members can use, and the first bytes of each. If two members use different
/// protocols, both report the mismatch, as far as the other side can understand the report.
public enum ConnectionPreface implements ProtocolDetector {
    /// HTTP/2 begins with its preface (RFC 9113 §3.4).
    GRPC("grpc", "HTTP/2", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
    /// A member sends its requests to paths below `/raft` (docs/internals/peer-http.md).
    HTTP("http", "HTTP/1.1", "POST /raft/"),
    /// Frames over plain TCP (docs/internals/peer-tcp.md).
    TCP("tcp", "frames over TCP", "BALSA/1\n");

    private static final String REMEDY = "give all members the same raft.transport";
    private static final byte TLS_HANDSHAKE = 0x16;
    private static final int LOGGED_BYTES_MAX = 16;

    /// A constant of HTTP/2 (RFC 9113 §6.5, §6.8, §7).
    private static final int FRAME_SETTINGS = 4;

    private static final int FRAME_GOAWAY = 7;
    private static final int HTTP_1_1_REQUIRED = 13;

    private final String setting;
    private final String description;
    private final String preface;

    ConnectionPreface(String setting, String description, String preface) {
        this.setting = setting;
        this.description = description;
        this.preface = preface;
    }

    /// The first bytes that the dialling side sends.
    public String preface() {
        return preface;
    }

    /// Whether a connection with these first bytes, at least one, begins with a TLS handshake.
    public static boolean isTls(ByteBuf received) {
        return received.getByte(received.readerIndex()) == TLS_HANDSHAKE;
    }

    /// Whether the other side has closed a connection with this reason because it uses another
    /// protocol.
    public static boolean isMismatch(String reason) {
        return reason.contains(REMEDY);
    }

    /// Accepts only members.
    @Override
    public Verdict detect(ByteBuf received) {
        var verdict = detectMember(received);
        return verdict == null
                ? new Verdict.Rejected(guess(received), Unpooled.EMPTY_BUFFER)
                : verdict;
    }

    /// Classifies the first bytes of a connection to a member that uses this protocol. Null if they
    /// belong to none of the three protocols.
    public @Nullable Verdict detectMember(ByteBuf received) {
        var needsMoreBytes = false;
        for (var candidate : values()) {
            var length = Math.min(received.readableBytes(), candidate.preface.length());
            if (candidate.preface.startsWith(text(received, length))) {
                if (length == candidate.preface.length()) {
                    return candidate == this ? new Verdict.Accepted() : reject(candidate);
                }
                needsMoreBytes = true;
            }
        }
        return needsMoreBytes ? new Verdict.NeedMoreBytes() : null;
    }

    private Verdict reject(ConnectionPreface other) {
        var why =
                "it speaks %s, as a member with raft.transport = \"%s\" does; %s"
                        .formatted(other.description, other.setting, REMEDY);
        return new Verdict.Rejected(why, closeMessage(other));
    }

    /// gRPC starts sending HTTP/2 immediately, so no error can be sent in another protocol.
    private ByteBuf closeMessage(ConnectionPreface other) {
        if (this == GRPC) {
            return Unpooled.EMPTY_BUFFER;
        }
        var message = "this member has raft.transport = \"%s\": %s".formatted(setting, REMEDY);
        return other == GRPC ? goAway(message) : badRequest(message);
    }

    /// An empty SETTINGS frame, then a GOAWAY with the reason.
    private static ByteBuf goAway(String message) {
        var frames = Unpooled.buffer();
        frames.writeMedium(0).writeByte(FRAME_SETTINGS).writeByte(0).writeInt(0);
        frames.writeMedium(2 * Integer.BYTES + message.length());
        frames.writeByte(FRAME_GOAWAY).writeByte(0).writeInt(0);
        frames.writeInt(0).writeInt(HTTP_1_1_REQUIRED).writeCharSequence(message, US_ASCII);
        return frames;
    }

    private static ByteBuf badRequest(String message) {
        var response =
                """
                HTTP/1.1 400 Bad Request\r
                Content-Type: text/plain; charset=utf-8\r
                Content-Length: %d\r
                Connection: close\r
                \r
                %s\
                """
                        .formatted(message.length(), message);
        return Unpooled.copiedBuffer(response, US_ASCII);
    }

    /// Guesses the kind of client from its first bytes.
    private String guess(ByteBuf received) {
        var length = Math.min(received.readableBytes(), LOGGED_BYTES_MAX);
        var prefix = text(received, length);
        if (prefix.contains("HTTP/1") || prefix.matches("(?s)(GET|POST|PUT|HEAD|DELETE) .*")) {
            return "it speaks HTTP/1, but this is the peer port; clients use the client port";
        }
        if (isTls(received)) {
            return "it speaks TLS, but this port does not; compare the members' TLS settings";
        }
        return "it does not speak %s, its first bytes are %s"
                .formatted(
                        description, ByteBufUtil.hexDump(received, received.readerIndex(), length));
    }

    private static String text(ByteBuf received, int length) {
        return received.toString(received.readerIndex(), length, US_ASCII);
    }
}
