package io.balsa.server.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/// Writes HTTP/2 frames, including those that no gRPC client sends.
public final class Http2Frames {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    public static final int PING = 6;

    /// To be ignored (RFC 9113 §5.5).
    public static final int UNKNOWN = 100;

    private static final int HEADER_BYTES = 9;
    private static final int SETTINGS = 4;
    private static final int END_HEADERS = 4;

    private final OutputStream out;

    private Http2Frames(OutputStream out) {
        this.out = out;
    }

    /// Begins a connection with the preface and empty settings.
    public static Http2Frames begin(OutputStream out) throws IOException {
        var frames = new Http2Frames(out);
        frames.out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        frames.write(SETTINGS, 0, new byte[0]);
        return frames;
    }

    /// Begins a call.
    ///
    /// @param path up to 127 characters, such as `/etcdserverpb.KV/Put`
    public void call(int stream, String path) throws IOException {
        call(stream, path, "");
    }

    /// Begins a call with a token of up to 127 characters; empty for none.
    public void call(int stream, String path, String token) throws IOException {
        // HPACK without tables and Huffman coding.
        var others = "\u0001\u0001x\u000f\u0010\u0010application/grpc\0\u0002te\btrailers";
        var text = "\u0083\u0086\u0004%c%s%s".formatted((char) path.length(), path, others);
        if (!token.isEmpty()) {
            text += "\0\u0005token%c%s".formatted((char) token.length(), token);
        }
        write(HEADERS, stream, text.getBytes(ISO_8859_1));
    }

    /// Writes any other frame, without flags.
    public void write(int type, int stream, byte[] payload) throws IOException {
        out.write(of(type, type == HEADERS ? END_HEADERS : 0, stream, payload));
    }

    /// The bytes of any frame.
    static byte[] of(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putInt(payload.length << Byte.SIZE | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }
}
