package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.BalsaClient;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigReader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/// Checks that a member whose disk fails a write always exits with 1, so that a supervisor restarts
/// it.
@EnabledOnOs(OS.LINUX)
class EndAfterFailureIT {
    @TempDir private Path directory;

    /// An unfinished request delays the shutdown by a few seconds.
    @Test
    void exitsWithOneEvenAfterSigterm() throws Exception {
        try (var member = start()) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            member.await("became leader");
            try (var _ = post(client, "half");
                    var _ = loseTheDisk(member, client)) {
                member.await("the member can no longer serve and is shutting down");
                member.terminate();
            }

            assertThat(member.exitCode()).isEqualTo(ExitCode.FAILED);
        }
    }

    /// The start blocks on a named pipe, in place of a file that it reads once Raft is running.
    @Test
    void exitsWithOneIfItFailsAndGetsSigtermWhileItIsStarting() throws Exception {
        var settings =
                Map.of(
                        "node.node_id", "1",
                        "node.data_dir", "" + directory.resolve("1"),
                        "node.listen_addr", "127.0.0.1:0",
                        "http.listen_addr", "127.0.0.1:0",
                        "internal.log_segment_bytes", "1048576",
                        "cluster.bootstrap", "true");
        try (var server = Server.start(ConfigReader.withoutFile(settings));
                var client = BalsaClient.of("" + server.clientAddress())) {
            for (var seconds = 2; seconds <= 60; seconds++) {
                client.leases().grant(Duration.ofSeconds(seconds));
            }
        }
        var pipe = directory.resolve("cert.pem");
        assertThat(new ProcessBuilder("mkfifo", "" + pipe).start().waitFor()).isZero();
        var tls = Stream.of("tls.auto=true", "internal.auto_tls_dir=" + directory);
        var options =
                Stream.concat(settings.entrySet().stream(), tls)
                        .flatMap(each -> Stream.of("--set", "" + each));

        try (var member = ServeProcess.start(options.toArray(String[]::new));
                var _ = Files.newOutputStream(pipe)) {
            failWrites(member);
            // A lease expires each second, which is a write.
            member.await("member 1 is stopping");
            member.terminate();

            assertThat(member.exitCode()).isEqualTo(ExitCode.FAILED);
        }
    }

    /// The log is no longer read, so every thread that logs blocks.
    @Test
    void exitsEvenIfTheShutdownHangs() throws Exception {
        try (var member = start()) {
            var client = member.await("clients at ([^ ,]+)").group(1);
            member.await("became leader");
            member.block(Files.writeString(directory.resolve("lines"), "\n".repeat(1 << 20)));

            try (var _ = loseTheDisk(member, client)) {
                assertThat(member.exitCode()).isEqualTo(ExitCode.FAILED);
            }
        }
    }

    private ServeProcess start() throws Exception {
        return ServeProcess.start(
                "--data-dir",
                directory.resolve("data").toString(),
                "--listen-addr",
                "127.0.0.1:0",
                "--set",
                "http.listen_addr=127.0.0.1:0",
                "--set",
                "cluster.bootstrap=true");
    }

    /// Makes all file writes of the process fail, and triggers one.
    private static Socket loseTheDisk(ServeProcess member, String client) throws Exception {
        var socket = post(client, ""); // A write of its own may close the port.
        failWrites(member);
        socket.getOutputStream().write("value".getBytes(ISO_8859_1));
        return socket;
    }

    private static void failWrites(ServeProcess member) throws Exception {
        var limit = new ProcessBuilder("prlimit", "--pid", "" + member.id(), "--fsize=1");
        assertThat(limit.inheritIO().start().waitFor()).isZero();
    }

    /// Starts a put of a five-byte value, without waiting for the response.
    private static Socket post(String client, String bytes) throws Exception {
        var colon = client.lastIndexOf(':');
        var port = Integer.parseInt(client.substring(colon + 1));
        var socket = new Socket(client.substring(0, colon), port);
        var request = "POST /kv/key HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n" + bytes;
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        return socket;
    }
}
