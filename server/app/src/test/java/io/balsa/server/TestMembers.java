package io.balsa.server;

import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.startup.StartException;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Real members on loopback, each with a data directory that is deleted when the test ends.
public final class TestMembers implements AfterEachCallback {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /// A member zero-fills a whole segment when it starts.
    private static final int SEGMENT_BYTES = 4 << 20;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /// A single-member cluster that has elected itself and applied its first entry.
    public Server alone() throws Exception {
        return alone(Map.of());
    }

    /// A single-member cluster with additional settings.
    public Server alone(Map<String, String> more) throws Exception {
        var settings = new HashMap<>(settings(directory()));
        settings.putAll(more);
        var server = start(settings);
        awaitLeader(server);
        await(() -> server.state().appliedIndex() > 0);
        return server;
    }

    /// The settings of a single member on any free ports.
    public static Map<String, String> settings(Path directory) {
        return Map.of(
                "internal.check_contracts", "true",
                "internal.log_segment_bytes", "" + SEGMENT_BYTES,
                "node.listen_addr", "127.0.0.1:0",
                "node.data_dir", directory.toString(),
                "http.listen_addr", "127.0.0.1:0",
                "cluster.bootstrap", "true");
    }

    /// Three members of one cluster that agree on the leader.
    public List<Server> three() throws Exception {
        return three(Map.of());
    }

    /// Three members whose leader keeps leading for some seconds without a quorum, so that a
    /// request can reach it even on a slow machine.
    public List<Server> threeWithSlowStepDown() throws Exception {
        return three(Map.of("raft.election_timeout_ms", "5000"));
    }

    private List<Server> three(Map<String, String> more) throws Exception {
        var settings = settingsOfThree();
        settings.forEach(each -> each.putAll(more));
        return startAll(settings);
    }

    /// Starts a cluster that has a leader and tolerates the loss of any one member. Member 1 starts
    /// last, because it bootstraps the cluster and is elected immediately if the others are
    /// running.
    public List<Server> startAll(List<Map<String, String>> settings) throws Exception {
        var servers = new ArrayList<Server>();
        for (var each : settings.reversed()) {
            servers.addFirst(start(each));
        }
        servers.forEach(TestMembers::awaitLeader);
        await(() -> servers.stream().anyMatch(server -> server.state().allVotersProven()));
        return servers;
    }

    /// The settings of a three-member cluster. Client ports are fixed, as in production: peers
    /// learn an ephemeral port only when they reconnect.
    public List<Map<String, String>> settingsOfThree() throws IOException {
        var ports = FreePorts.choose(6);
        var all = new ArrayList<Map<String, String>>();
        for (var id = 1; id <= 3; id++) {
            var self = id;
            var peers =
                    IntStream.rangeClosed(1, 3)
                            .filter(other -> other != self)
                            .mapToObj(other -> other + "=127.0.0.1:" + ports.get(other - 1))
                            .collect(Collectors.joining(","));
            var settings = new HashMap<>(settings(directory()));
            settings.put("node.node_id", Integer.toString(id));
            settings.put("node.listen_addr", "127.0.0.1:" + ports.get(id - 1));
            settings.put("http.listen_addr", "127.0.0.1:" + ports.get(id + 2));
            settings.put("cluster.peers", peers);
            settings.put("cluster.bootstrap", Boolean.toString(id == 1));
            all.add(settings);
        }
        return all;
    }

    /// Starts a member with only these settings.
    public Server start(Map<String, String> settings) throws ConfigException, StartException {
        var server = Server.start(ConfigReader.withoutFile(settings));
        open.push(server);
        return server;
    }

    public static URI uri(Server server, String target) {
        return URI.create("http://" + server.clientAddress() + target);
    }

    public ManagedChannel channel(Server server) {
        var address = server.clientAddress().socketAddress();
        var channel = NettyChannelBuilder.forAddress(address).usePlaintext().build();
        open.push(() -> channel.shutdownNow().awaitTermination(30, TimeUnit.SECONDS));
        return channel;
    }

    /// A new data directory.
    public Path directory() throws IOException {
        var directory = Files.createTempDirectory("balsa-test-");
        open.addLast(() -> delete(directory));
        return directory;
    }

    public static void awaitLeader(Server server) {
        await(() -> server.state().leader() != null);
    }

    /// Waits for a leader and returns it.
    public static Server leader(List<Server> servers) {
        await(() -> servers.stream().anyMatch(TestMembers::leads));
        return servers.stream().filter(TestMembers::leads).findFirst().orElseThrow();
    }

    private static boolean leads(Server server) {
        return server.state().role() instanceof Role.Leader;
    }

    /// Waits until a condition holds.
    public static void await(BooleanSupplier condition) {
        var start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT_NANOS) {
                throw new AssertionError("timed out waiting for a condition");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
