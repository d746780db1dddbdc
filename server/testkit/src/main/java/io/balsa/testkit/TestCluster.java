package io.balsa.testkit;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.StartException;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A JUnit extension that runs real members in this process, on loopback, and stops them after each
/// test.
public class TestCluster implements AfterEachCallback {
    /// A timeout that is generous enough for a busy machine.
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// A member zero-fills a whole segment when it starts.
    private static final int SEGMENT_BYTES = 4 << 20;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /// A single-member cluster that has elected itself and applied its first entry. Its address,
    /// and so its id, differs from that of any other.
    public Server alone() throws Exception {
        return alone(Map.of("node.listen_addr", unusedEndpoint()));
    }

    /// A single-member cluster with additional settings.
    public Server alone(Map<String, String> more) throws Exception {
        var settings = new HashMap<>(settings(directory()));
        settings.putAll(more);
        var server = start(settings);
        await(() -> server.state().allVotersProven() && server.state().appliedIndex() > 0);
        return server;
    }

    /// Three members whose leader survives a stall on a busy machine.
    public List<Server> three() throws Exception {
        return three(Map.of("raft.election_timeout_ms", "2000"));
    }

    /// Three members with additional settings.
    public List<Server> three(Map<String, String> more) throws Exception {
        var settings = settingsOfThree();
        settings.forEach(each -> each.putAll(more));
        return startAll(settings);
    }

    /// Starts three members without bootstrapping their cluster.
    public List<Server> threeUnbootstrapped() throws Exception {
        var servers = new ArrayList<Server>();
        for (var settings : settingsOfThree()) {
            settings.putAll(
                    Map.of("cluster.bootstrap", "false", "raft.election_timeout_ms", "2000"));
            servers.add(start(settings));
        }
        return servers;
    }

    /// Starts a cluster that has a leader and tolerates the loss of any one member. Member 1 starts
    /// last, because it bootstraps the cluster and is elected immediately if the others are
    /// running.
    public List<Server> startAll(List<Map<String, String>> settings) throws Exception {
        var servers = new ArrayList<Server>();
        for (var each : settings.reversed()) {
            servers.addFirst(start(each));
        }
        servers.forEach(TestCluster::awaitLeader);
        await(() -> servers.stream().anyMatch(server -> server.state().allVotersProven()));
        return servers;
    }

    /// The settings of a single member on any free ports.
    public static Map<String, String> settings(Path directory) {
        return Map.of(
                "internal.bcrypt_cost", "" + Passwords.COST_MIN,
                "internal.check_contracts", "true",
                "internal.log_segment_bytes", "" + SEGMENT_BYTES,
                "node.listen_addr", "127.0.0.1:0",
                "node.data_dir", directory.toString(),
                "http.listen_addr", "127.0.0.1:0",
                "cluster.bootstrap", "true");
    }

    /// The mutable settings of a three-member cluster. Client ports are fixed, as in production:
    /// peers learn an ephemeral port only when they reconnect.
    public List<Map<String, String>> settingsOfThree() throws IOException {
        var ports = FreePorts.choose(6);
        var all = new ArrayList<Map<String, String>>();
        for (var id = 1; id <= 3; id++) {
            var settings = new HashMap<>(settings(directory()));
            settings.put("node.node_id", Integer.toString(id));
            settings.put("node.listen_addr", "127.0.0.1:" + ports.get(id - 1));
            settings.put("http.listen_addr", "127.0.0.1:" + ports.get(id + 2));
            settings.put("cluster.peers", others(id, ports.subList(0, 3)));
            settings.put("cluster.bootstrap", Boolean.toString(id == 1));
            all.add(settings);
        }
        return all;
    }

    /// Starts a member with only these settings.
    public Server start(Map<String, String> settings) throws ConfigException, StartException {
        return keep(Server.start(ConfigReader.withoutFile(settings)));
    }

    /// A plaintext channel, which is closed when the test ends.
    public ManagedChannel channel(Server server) {
        var channel =
                NettyChannelBuilder.forAddress(server.clientAddress().socketAddress())
                        .usePlaintext()
                        .build();
        open.push(() -> channel.shutdownNow().awaitTermination(30, TimeUnit.SECONDS));
        return channel;
    }

    public static URI uri(Server server, String target) {
        return URI.create("http://" + server.clientAddress() + target);
    }

    /// Waits until the member knows a leader.
    public static void awaitLeader(Server server) {
        await(() -> server.state().leader() != null);
    }

    /// Closes `closeable` when the test ends.
    public <T extends AutoCloseable> T keep(T closeable) {
        open.push(closeable);
        return closeable;
    }

    private static String others(int self, List<Integer> ports) {
        return IntStream.rangeClosed(1, ports.size())
                .filter(id -> id != self)
                .mapToObj(id -> id + "=127.0.0.1:" + ports.get(id - 1))
                .collect(Collectors.joining(","));
    }

    /// The client addresses of these members, in the form of `--endpoints`.
    public static String endpoints(List<Server> servers) {
        return servers.stream()
                .map(server -> server.clientAddress().toString())
                .collect(Collectors.joining(","));
    }

    public static String endpoint(Server server) {
        return server.clientAddress().toString();
    }

    /// The leader of these members.
    public static Server leader(List<Server> servers) {
        await(() -> servers.stream().anyMatch(TestCluster::leads));
        return servers.stream().filter(TestCluster::leads).findFirst().orElseThrow();
    }

    /// Waits until all of these members have applied the leader's whole log.
    public static void awaitAllApplied(List<Server> servers) {
        var leader = leader(servers);
        await(() -> servers.stream().allMatch(server -> hasAll(server, leader)));
    }

    private static boolean hasAll(Server server, Server leader) {
        var last = leader.state().lastEntry().index();
        return server.state().appliedIndex() == last && server.state().commitIndex() == last;
    }

    public static boolean leads(Server server) {
        return server.state().role() instanceof Role.Leader;
    }

    /// All of `servers` except `one`.
    public static List<Server> without(Server one, List<Server> servers) {
        return servers.stream().filter(server -> server != one).toList();
    }

    /// Waits until `condition` holds.
    public static void await(BooleanSupplier condition) {
        Polling.until("a condition of the test", condition);
    }

    /// An address that nothing listens on: its port was free just now.
    public static String unusedEndpoint() {
        return "127.0.0.1:" + FreePorts.one();
    }

    /// A new directory, which is deleted when the test ends.
    public Path directory() throws IOException {
        var directory = Files.createTempDirectory("balsa-test-");
        open.addLast(() -> FileDisk.deleteDirectory(directory));
        return directory;
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
