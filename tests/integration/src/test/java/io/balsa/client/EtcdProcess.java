package io.balsa.client;

import io.balsa.raft.testkit.network.FreePorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;

/// A member of etcd, in a process of its own.
public final class EtcdProcess implements AutoCloseable {
    private final Path directory = Files.createTempDirectory("etcd-test-");
    private final int port;
    private final Process process;

    public EtcdProcess() throws IOException {
        var ports = FreePorts.choose(2);
        port = ports.get(0);
        var clients = "http://127.0.0.1:" + port;
        var peers = "http://127.0.0.1:" + ports.get(1);
        process =
                new ProcessBuilder(
                                "etcd",
                                "--data-dir=" + directory.resolve("data"),
                                "--heartbeat-interval=10",
                                "--election-timeout=100", // It waits that long even when alone.
                                "--bcrypt-cost=4",
                                "--listen-client-urls=" + clients,
                                "--advertise-client-urls=" + clients,
                                "--listen-peer-urls=" + peers,
                                "--initial-advertise-peer-urls=" + peers,
                                "--initial-cluster=default=" + peers)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    /// Whether `etcd` is on the path.
    public static boolean isInstalled() {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcd")));
    }

    public String endpoint() {
        return "127.0.0.1:" + port;
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        kill();
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
