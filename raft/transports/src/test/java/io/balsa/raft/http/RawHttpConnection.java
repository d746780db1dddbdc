package io.balsa.raft.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.raft.http.HttpProtocol.RequestPaths;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.balsa.raft.transport.v1.Wire.Frame;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/// Sends requests to a transport without waiting for responses, and reads everything that it sends.
final class RawHttpConnection implements AutoCloseable {
    private final Socket socket;
    private final ByteArrayOutputStream heard = new ByteArrayOutputStream();

    RawHttpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        Thread.startVirtualThread(this::listen);
    }

    private void listen() {
        try {
            var in = socket.getInputStream();
            for (int next = in.read(); next >= 0; next = in.read()) {
                synchronized (heard) {
                    heard.write(next);
                }
            }
        } catch (IOException _) {
            // One of the two sides has closed the connection.
        }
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

    /// Everything received so far, one character for each byte.
    String heard() {
        synchronized (heard) {
            return heard.toString(ISO_8859_1);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
