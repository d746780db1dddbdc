package io.balsa.server.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;

/// The protocol of a connection, detected from its first bytes.
enum DetectedProtocol {
    /// More bytes are needed.
    UNDECIDED,
    /// The HTTP/2 connection preface (RFC 9113 §3.4).
    HTTP2,
    /// The start of an HTTP/1.1 request, probably.
    HTTP1,
    /// A TLS handshake, on a port without TLS.
    TLS,
    /// No known protocol.
    GARBAGE;

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    private static final int TLS_HANDSHAKE = 0x16;

    /// Inspects the readable bytes of `buffer` without consuming them.
    static DetectedProtocol of(ByteBuf buffer) {
        var length = Math.min(buffer.readableBytes(), PREFACE.length);
        for (var i = 0; i < length; i++) {
            if (buffer.getByte(buffer.readerIndex() + i) != PREFACE[i]) {
                return unlessHttp2(buffer.getUnsignedByte(buffer.readerIndex()));
            }
        }
        return length == PREFACE.length ? HTTP2 : UNDECIDED;
    }

    /// A request begins with its method, in practice a letter. Servers should ignore an empty line
    /// before it (RFC 9112 §2.2).
    private static DetectedProtocol unlessHttp2(int first) {
        var letter = (first >= 'A' && first <= 'Z') || (first >= 'a' && first <= 'z');
        if (letter || first == '\r' || first == '\n') {
            return HTTP1;
        }
        return first == TLS_HANDSHAKE ? TLS : GARBAGE;
    }
}
