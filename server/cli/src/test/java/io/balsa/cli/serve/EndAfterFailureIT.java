package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.terminal.ExitCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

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

    @Test
    void exitsWithOneIfItFailsAndGetsSigtermWhileItIsStarting() throws Exception {
        try (var member = ServeProcess.of(FailedStart.class)) {
            member.await("failed");
            member.terminate();

            assertThat(member.exitCode()).isEqualTo(ExitCode.FAILED);
        }
    }

    /// A real member writes nothing until its start has almost returned, which is too brief to hit.
    static final class FailedStart {
        static void main() throws InterruptedException {
            var shutdown = ProcessShutdown.onSignal();
            shutdown.followStdin();
            shutdown.failure().complete(new IOException("the disk is gone"));
            System.out.println("failed");
            Thread.currentThread().join();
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
