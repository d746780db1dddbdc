package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.Message;

import io.grpc.MethodDescriptor;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/// The sending half of gRPC on a socket. A real client would finish its messages and read the
/// responses.
final class RawGrpc {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;
    private static final int INITIAL_WINDOW_BYTES = 65_535;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private final DataOutputStream out;
    private int stream = -1;

    /// Sends the HTTP/2 connection preface.
    RawGrpc(Socket socket) throws IOException {
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        writeFrame(SETTINGS, 0, 0, new byte[0]);
    }

    /// A message with gRPC's length prefix.
    static byte[] encode(Message message) {
        var bytes = message.toByteArray();
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /// Sets the initial flow-control window to 0, so that the member cannot send any message.
    void closeWindow() throws IOException {
        writeFrame(SETTINGS, 0, 0, new byte[] {0, 4, 0, 0, 0, 0});
    }

    /// Lets the member send 2 GiB without waiting.
    void openWindow() throws IOException {
        var setting = ByteBuffer.allocate(6).putShort((short) 4).putInt(Integer.MAX_VALUE);
        writeFrame(SETTINGS, 0, 0, setting.array());
        var increment = ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE - INITIAL_WINDOW_BYTES);
        writeFrame(WINDOW_UPDATE, 0, 0, increment.array());
    }

    /// Discards what the member sends until it ends a call, and returns the bytes of its messages.
    static long skipResponse(Socket socket) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var bytes = 0L;
        while (true) {
            var head = in.readInt();
            var flags = in.read();
            var type = head & 0xff;
            in.skipNBytes(Integer.BYTES + (head >>> 8));
            bytes += type == DATA ? head >>> 8 : 0;
            if (type == HEADERS && (flags & END_STREAM) != 0) {
                return bytes;
            }
        }
    }

    /// Opens the next stream. Header values are HPACK literals (RFC 7541 §6.2.2).
    void startCall(MethodDescriptor<?, ?> method) throws IOException {
        var block = new ByteArrayOutputStream();
        block.write(0x83); // :method POST
        block.write(0x86); // :scheme http
        writeHeader(block, 0x04, "/" + method.getFullMethodName()); // :path
        writeHeader(block, 0x01, "x"); // :authority
        writeHeader(block, 0, "content-type", "application/grpc");
        writeHeader(block, 0, "te", "trailers");
        stream += 2;
        writeFrame(HEADERS, END_HEADERS, stream, block.toByteArray());
    }

    /// Sends data on the stream that was opened last.
    void send(byte[] data, boolean isLast) throws IOException {
        writeFrame(DATA, isLast ? END_STREAM : 0, stream, data);
    }

    void flush() throws IOException {
        out.flush();
    }

    private static void writeHeader(
            ByteArrayOutputStream block, int nameIndex, String... literals) {
        block.write(nameIndex);
        for (var literal : literals) {
            block.write(literal.length());
            block.writeBytes(literal.getBytes(ISO_8859_1));
        }
    }

    private void writeFrame(int type, int flags, int streamId, byte[] payload) throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.write(flags);
        out.writeInt(streamId);
        out.write(payload);
    }
}
