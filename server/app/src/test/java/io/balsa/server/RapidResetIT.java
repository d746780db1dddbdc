package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.server.net.Http2Frames;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;

/// Checks the defense against HTTP/2's rapid reset attack (CVE-2023-44487).
class RapidResetIT {
    private static final int CANCEL = 8;

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void closesTheConnectionOfAClientThatResetsAllItsStreams() throws Exception {
        var server = members.alone();
        var address = server.clientAddress();
        try (var socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(60_000);
            var out = new ByteArrayOutputStream();
            var frames = Http2Frames.begin(out);
            for (var stream = 1; stream < 40_000; stream += 2) {
                frames.call(stream, "/etcdserverpb.KV/Put");
                frames.write(Http2Frames.RST_STREAM, stream, new byte[] {0, 0, 0, CANCEL});
            }
            try {
                out.writeTo(socket.getOutputStream());
            } catch (SocketException _) {
                // The connection was closed before everything was read.
            }

            assertThat(all(socket.getInputStream())).contains("Maximum number of RST frames");
        }
        try (var socket = new Socket(address.host(), address.port())) {
            var scrape = "GET /metrics HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(scrape.getBytes(US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .containsPattern("grpc_calls_cancelled_total\\{node_id=\"1\"} [1-9]");
        }
    }

    /// The received bytes, even if the connection ended with a reset.
    private static String all(InputStream in) throws IOException {
        var heard = new ByteArrayOutputStream();
        try {
            in.transferTo(heard);
        } catch (SocketException _) {
            // The port closed the connection while bytes were still being sent.
        }
        return heard.toString(ISO_8859_1);
    }
}
