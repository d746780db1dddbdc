package io.balsa.raft.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.raft.http.HttpProtocol.RequestPaths;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.transport.v1.Wire.Frame;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;

/// Sends requests to a transport without waiting for responses, and reads them one by one.
final class RawHttpConnection implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("content-length: (\\d+)");

    private final Socket socket;

    RawHttpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
    }

    /// A frame with its checksum, as it is sent.
    static byte[] bytes(Frame frame) {
        return new OutboundFrame(frame, List.of()).toByteArray();
    }

    void send(Frame frame) throws IOException {
        send(frame, Integer.MAX_VALUE);
    }

    /// Announces the whole frame, and sends at most `bytesMax` of it.
    void send(Frame frame, int bytesMax) throws IOException {
        var body = bytes(frame);
        var head =
                """
                POST /raft/vote HTTP/1.1\r
                Host: here\r
                Content-Type: %s\r
                Content-Length: %d\r
                \r
                """
                        .formatted(RequestPaths.CONTENT_TYPE, body.length);
        var request = new ByteArrayOutputStream();
        request.writeBytes(head.getBytes(ISO_8859_1));
        request.write(body, 0, Math.min(body.length, bytesMax));
        socket.getOutputStream().write(request.toByteArray());
    }

    /// Waits for the whole of the next response. Returns one character for each byte.
    String receive() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        var length = LENGTH.matcher(head);
        var body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return head + new String(body, ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
