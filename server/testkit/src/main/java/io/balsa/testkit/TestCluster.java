package io.balsa.testkit;

import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigReader;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /// Starts a single-member cluster, and waits until the member is the leader.
    public Server alone() throws Exception {
        var server = start(FreePorts.choose(1), true).getFirst();
        await(() -> leads(server));
        return server;
    }

    /// Starts a single-member cluster with additional settings.
    public Server alone(Map<String, String> more) throws Exception {
        var settings = new HashMap<>(more);
        settings.put("node.listen_addr", "127.0.0.1:0");
        settings.put("node.data_dir", directory().toString());
        settings.putIfAbsent("http.listen_addr", "127.0.0.1:0");
        settings.put("cluster.bootstrap", "true");
        return start(settings);
    }

    /// Starts a three-member cluster, and waits until it has a leader and tolerates the loss of any
    /// one member.
    public List<Server> three() throws Exception {
        var servers = start(FreePorts.choose(3), true);
        for (var server : servers) {
            await(() -> server.state().leader() != null);
        }
        await(() -> servers.stream().anyMatch(server -> server.state().allVotersProven()));
        return servers;
    }

    /// Starts three members without bootstrapping their cluster.
    public List<Server> threeUnbootstrapped() throws Exception {
        return start(FreePorts.choose(3), false);
    }

    private List<Server> start(List<Integer> ports, boolean bootstrap) throws Exception {
        var servers = new ArrayList<Server>();
        for (var self = ports.size(); self >= 1; self--) { // Member 1 bootstraps the cluster.
            var settings = new HashMap<String, String>();
            settings.put("node.node_id", "" + self);
            settings.put("node.listen_addr", "127.0.0.1:" + ports.get(self - 1));
            settings.put("node.data_dir", directory().toString());
            settings.put("http.listen_addr", "127.0.0.1:0");
            settings.put("internal.check_contracts", "true");
            settings.put("raft.heartbeat_interval_ms", "100");
            // Long enough for a leader to survive a stall on a busy machine.
            settings.put("raft.election_timeout_ms", "2000");
            settings.put("cluster.bootstrap", Boolean.toString(bootstrap && self == 1));
            if (ports.size() > 1) {
                settings.put("cluster.peers", others(self, ports));
            }
            servers.addFirst(start(settings));
        }
        return servers;
    }

    private Server start(Map<String, String> settings) throws Exception {
        settings.putIfAbsent("internal.log_segment_bytes", "" + SEGMENT_BYTES);
        return keep(Server.start(ConfigReader.withoutFile(settings)));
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

    private Path directory() throws IOException {
        var directory = Files.createTempDirectory("balsa-test-");
        open.addLast(() -> {
            try (var paths = Files.walk(directory)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        });
        return directory;
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
