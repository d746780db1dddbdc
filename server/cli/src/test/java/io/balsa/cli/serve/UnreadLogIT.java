package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.CliRunner;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/// A member whose log goes into a pipe that is full.
@EnabledOnOs(OS.LINUX)
class UnreadLogIT {
    private static final int CONNECTIONS = 20;

    @TempDir private Path directory;

    /// At this level, the threads of the client port log each connection that is lost.
    @Test
    void servesAndExitsWhileItsLogIsBlocked() throws Exception {
        try (var member = start("--log-level=debug")) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            member.await("ready to serve client requests");
            member.block(Files.writeString(directory.resolve("lines"), "\n".repeat(1 << 20)));

            for (var i = 0; i < CONNECTIONS; i++) {
                loseConnection(client);
            }

            assertThat(CliRunner.run("put", "-e", client, "key", "value").exitCode()).isZero();
            assertThat(CliRunner.run("get", "-e", client, "key").out()).contains("value");
            member.sendSigterm();
            assertThat(member.exitCode()).isZero();
        }
    }

    private ServeProcess start(String option) throws IOException {
        return ServeProcess.start(
                option,
                "--data-dir=" + directory.resolve("data"),
                "--listen-addr=127.0.0.1:0",
                "--set=http.listen_addr=127.0.0.1:0",
                "--set=cluster.bootstrap=true");
    }

    /// Sends half a request, then resets the connection.
    private static void loseConnection(String client) throws IOException {
        var colon = client.lastIndexOf(':');
        var port = Integer.parseInt(client.substring(colon + 1));
        try (var socket = new Socket(client.substring(0, colon), port)) {
            socket.setSoLinger(true, 0);
            socket.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(ISO_8859_1));
        }
    }
}
