package io.balsa.scenarios.hostile;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/// HTTP/1.1 on a socket. The JDK's client can neither set `Host` nor leave a response unread.
///
/// @param source the client's address
record RawHttp(InetAddress source, int port) {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int RECEIVE_BUFFER_BYTES = 4096;
    private static final String VERSION = "HTTP/1.1 ";
    private static final int STATUS_DIGITS = 3;

    /// @param target such as `GET /state`
    /// @param token empty for none
    record Request(String target, String host, String token, String body) {
        Request(String target, String token, String body) {
            this(target, "127.0.0.1", token, body);
        }

        byte[] encode() {
            var authorization = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
            return "%s HTTP/1.1\r\nHost: %s\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                    .formatted(target, host, authorization, body.length(), body)
                    .getBytes(US_ASCII);
        }
    }

    /// Sends a request on a new connection, which the caller closes.
    Socket send(byte[] request) throws IOException {
        var socket = new Socket();
        try {
            socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(Rpc.address(port), TIMEOUT_MILLIS);
            socket.getOutputStream().write(request);
            return socket;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    /// Sends a request, and returns the status code of the response.
    String call(byte[] request) throws IOException {
        try (var socket = send(request)) {
            return status(socket);
        }
    }

    /// Reads the status code, and nothing after it.
    static String status(Socket socket) throws IOException {
        var length = VERSION.length() + STATUS_DIGITS;
        var start = new String(socket.getInputStream().readNBytes(length), US_ASCII);
        if (!start.startsWith(VERSION)) {
            throw new IOException("the connection was closed without a response");
        }
        return start.substring(VERSION.length());
    }
}
