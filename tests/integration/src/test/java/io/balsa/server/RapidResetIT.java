package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.server.port.Http2Frames;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;

/// Checks the defense against HTTP/2's rapid reset attack (CVE-2023-44487).
class RapidResetIT {
    private static final int GOAWAY = 7;
    private static final int CANCEL = 8;

    @RegisterExtension final TestCluster members = new TestCluster();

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

            assertThat(all(socket.getInputStream())).contains("too many calls were reset");
        }
        try (var socket = new Socket(address.host(), address.port())) {
            var scrape = "GET /metrics HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(scrape.getBytes(US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .containsPattern("grpc_calls_cancelled_total\\{node_id=\"1\"} [1-9]");
        }
    }

    /// As the Go client's `KeepAliveOnce` does.
    @Test
    void aClientMayResetAnyNumberOfStreamsThatHaveGotAResponse() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        settings.put("internal.calls_per_connection_max", "10");
        var server = members.start(settings);
        TestCluster.awaitLeader(server);
        try (var socket =
                new Socket(server.clientAddress().host(), server.clientAddress().port())) {
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
            var in = new DataInputStream(socket.getInputStream());
            var frames = Http2Frames.begin(socket.getOutputStream());

            for (var stream = 1; stream < 100; stream += 2) {
                frames.call(stream, "/etcdserverpb.Watch/Watch");
                awaitHeaders(in, stream);
                frames.write(Http2Frames.RST_STREAM, stream, new byte[] {0, 0, 0, CANCEL});
            }
        }
    }

    private static void awaitHeaders(DataInputStream in, int stream) throws IOException {
        while (true) {
            var lengthAndType = in.readInt();
            in.skipNBytes(1);
            var id = in.readInt();
            var payload = new String(in.readNBytes(lengthAndType >>> Byte.SIZE), ISO_8859_1);
            assertThat((int) (byte) lengthAndType).as(payload).isNotEqualTo(GOAWAY);
            if (id == stream && (byte) lengthAndType == Http2Frames.HEADERS) {
                return;
            }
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
