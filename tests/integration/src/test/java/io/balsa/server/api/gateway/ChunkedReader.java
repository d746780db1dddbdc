package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.Server;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/// Sends one request on a connection of its own, and reads the response chunk by chunk.
final class ChunkedReader implements AutoCloseable {
    private static final int SOCKET_MILLIS_MAX = 60_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    ChunkedReader(Server server, String path, String body) throws IOException {
        // A small buffer, so that a client that does not read is noticed soon.
        socket.setReceiveBufferSize(4_096);
        socket.connect(server.clientAddress().socketAddress());
        socket.setSoTimeout(SOCKET_MILLIS_MAX);
        in = socket.getInputStream();
        send(path, body);
    }

    /// Sends a request, without waiting for the response to the one before.
    void send(String path, String body) throws IOException {
        var json = body.replace('\'', '"');
        var head =
                "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n"
                        .formatted(path, json.length());
        socket.getOutputStream().write((head + json).getBytes(UTF_8));
    }

    /// The status line and the headers.
    String head() throws IOException {
        var head = new StringBuilder();
        for (var line = line(); !line.isEmpty(); line = line()) {
            head.append(line).append('\n');
        }
        return head.toString();
    }

    /// The next chunk. Empty at the end of the body.
    String chunk() throws IOException {
        var chunk = new String(in.readNBytes(Integer.parseInt(line(), 16)), UTF_8);
        line();
        return chunk;
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (var next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended after " + line);
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
