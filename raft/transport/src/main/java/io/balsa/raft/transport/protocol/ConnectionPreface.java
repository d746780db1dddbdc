package io.balsa.raft.transport.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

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
    private static final int TOLD_BYTES_MAX = 16;

    /// A constant of HTTP/2 (RFC 9113 §6.5, §6.8, §7).
    private static final int FRAME_SETTINGS = 4;

    private static final int FRAME_GOAWAY = 7;
    private static final int HTTP_1_1_REQUIRED = 13;

    private final String setting;
    private final String spoken;
    private final String opening;

    ConnectionPreface(String setting, String spoken, String opening) {
        this.setting = setting;
        this.spoken = spoken;
        this.opening = opening;
    }

    /// The first bytes that the dialling side sends.
    public String opening() {
        return opening;
    }

    /// Accepts only members.
    @Override
    public Verdict judge(ByteBuf heard) {
        var verdict = judgeMember(heard);
        return verdict == null
                ? new Verdict.Rejected(guess(heard), Unpooled.EMPTY_BUFFER)
                : verdict;
    }

    /// Classifies the first bytes of a connection to a member that uses this protocol. Null if they
    /// belong to none of the three protocols.
    public @Nullable Verdict judgeMember(ByteBuf heard) {
        var isUnclear = false;
        for (var preface : values()) {
            var length = Math.min(heard.readableBytes(), preface.opening.length());
            if (preface.opening.startsWith(text(heard, length))) {
                if (length == preface.opening.length()) {
                    return preface == this ? new Verdict.Accepted() : turnAway(preface);
                }
                isUnclear = true;
            }
        }
        return isUnclear ? new Verdict.NeedMoreBytes() : null;
    }

    private Verdict turnAway(ConnectionPreface other) {
        var why =
                "it speaks %s, as a member with raft.transport = \"%s\" does; %s"
                        .formatted(other.spoken, other.setting, REMEDY);
        return new Verdict.Rejected(why, farewell(other));
    }

    /// gRPC starts sending HTTP/2 immediately, so no error can be sent in another protocol.
    private ByteBuf farewell(ConnectionPreface other) {
        if (this == GRPC) {
            return Unpooled.EMPTY_BUFFER;
        }
        var words = "this member has raft.transport = \"%s\": %s".formatted(setting, REMEDY);
        return other == GRPC ? goAway(words) : badRequest(words);
    }

    /// An empty SETTINGS frame, then a GOAWAY with the reason.
    private static ByteBuf goAway(String words) {
        var frames = Unpooled.buffer();
        frames.writeMedium(0).writeByte(FRAME_SETTINGS).writeByte(0).writeInt(0);
        frames.writeMedium(2 * Integer.BYTES + words.length());
        frames.writeByte(FRAME_GOAWAY).writeByte(0).writeInt(0);
        frames.writeInt(0).writeInt(HTTP_1_1_REQUIRED).writeCharSequence(words, US_ASCII);
        return frames;
    }

    private static ByteBuf badRequest(String words) {
        var answer =
                """
                HTTP/1.1 400 Bad Request\r
                Content-Type: text/plain; charset=utf-8\r
                Content-Length: %d\r
                Connection: close\r
                \r
                %s\
                """
                        .formatted(words.length(), words);
        return Unpooled.copiedBuffer(answer, US_ASCII);
    }

    /// Guesses the kind of client from its first bytes.
    private String guess(ByteBuf heard) {
        var length = Math.min(heard.readableBytes(), TOLD_BYTES_MAX);
        var said = text(heard, length);
        if (said.contains("HTTP/1") || said.matches("(?s)(GET|POST|PUT|HEAD|DELETE) .*")) {
            return "it speaks HTTP/1, but this is the peer port; clients use the" + " client port";
        }
        if (heard.getByte(heard.readerIndex()) == TLS_HANDSHAKE) {
            return "it speaks TLS, but this port does not; compare the members' TLS" + " settings";
        }
        return "it does not speak %s, its first bytes are %s"
                .formatted(spoken, ByteBufUtil.hexDump(heard, heard.readerIndex(), length));
    }

    private static String text(ByteBuf heard, int length) {
        return heard.toString(heard.readerIndex(), length, US_ASCII);
    }
}
