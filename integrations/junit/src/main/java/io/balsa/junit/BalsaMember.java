package io.balsa.junit;

import io.balsa.junit.ClientProxy.Mode;
import io.balsa.junit.StartedMember.Leadership;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A member of a [BalsaCluster], with fault injection.
public final class BalsaMember {
    /// Small, because a member zero-fills its first segment at start-up.
    private static final int SEGMENT_BYTES = 4 << 20;

    private final int id;
    private final List<Integer> ports;
    private final Path directory;
    private final ClientProxy clients;
    private Set<Integer> partitioned = Set.of();
    private boolean isPaused;
    private boolean hasStarted;
    private @Nullable StartedMember server;

    /// @param ports the peer ports of all members, in id order
    BalsaMember(int id, List<Integer> ports) throws IOException {
        this.id = id;
        this.ports = ports;
        this.directory = Files.createTempDirectory("balsa-member-");
        this.clients = ClientProxy.start();
    }

    public int id() {
        return id;
    }

    /// Its client address.
    public String endpoint() {
        return "127.0.0.1:" + clients.port();
    }

    /// Restarts it with its existing data. Does nothing if it is running.
    ///
    /// @throws IllegalStateException if it cannot start; the message says why
    public void start() {
        if (server != null) {
            return;
        }
        var settings = new HashMap<String, String>();
        settings.put("node.node_id", "" + id);
        settings.put("node.listen_addr", "127.0.0.1:" + ports.get(id - 1));
        settings.put("node.data_dir", directory.toString());
        settings.put("http.listen_addr", "127.0.0.1:0");
        settings.put("internal.log_segment_bytes", "" + SEGMENT_BYTES);
        // Keeps the leader stable through brief stalls of a busy machine.
        settings.put("raft.election_timeout_ms", "2000");
        if (ports.size() > 1) {
            settings.put("cluster.peers", others());
        }
        settings.put("cluster.bootstrap", Boolean.toString(id == 1 && !hasStarted));
        var started = StartedMember.start(settings);
        server = started;
        applyPartition();
        hasStarted = true;
        clients.forwardTo(started.clientPort());
    }

    private IntStream otherIds() {
        return IntStream.rangeClosed(1, ports.size()).filter(other -> other != id);
    }

    private String others() {
        return otherIds()
                .mapToObj(other -> other + "=127.0.0.1:" + ports.get(other - 1))
                .collect(Collectors.joining(","));
    }

    /// Spares a new cluster the first election timeout.
    void campaign() {
        if (server != null && ports.size() > 1) { // A single member elects itself.
            server.campaign();
        }
    }

    /// Stops it. If it is the leader, another member takes over.
    public void stop() {
        if (server != null) {
            server.stop();
            server = null;
        }
    }

    /// Drops all traffic to and from these members.
    void separateFrom(Collection<BalsaMember> others) {
        partitioned = others.stream().map(BalsaMember::id).collect(Collectors.toSet());
        applyPartition();
    }

    private void applyPartition() {
        if (server != null) {
            server.separateFrom(
                    isPaused ? otherIds().boxed().collect(Collectors.toSet()) : partitioned);
        }
    }

    /// Closes its client connections, and any new ones, until [#heal].
    public void disconnectClients() {
        clients.set(Mode.CUT);
    }

    /// Stalls its client connections, including new ones, until [#heal]: they stay open, but no
    /// data arrives.
    public void freeze() {
        clients.set(Mode.STALL);
    }

    /// Simulates a paused process until [#heal]: its client connections stall, and all peer traffic
    /// is dropped. If it is the leader, the others elect a new one. Its own threads and timers keep
    /// running.
    public void pause() {
        freeze();
        isPaused = true;
        applyPartition();
    }

    boolean isPaused() {
        return isPaused;
    }

    /// Undoes [#disconnectClients], [#freeze] and [#pause].
    public void heal() {
        isPaused = false;
        applyPartition();
        clients.set(Mode.FORWARD);
    }

    public boolean isRunning() {
        return server != null;
    }

    public boolean isLeading() {
        var leadership = leadership();
        return leadership == Leadership.LEADS || leadership == Leadership.LEADS_ALL_VOTERS;
    }

    Leadership leadership() {
        return server == null || isPaused ? Leadership.UNKNOWN : server.leadership();
    }

    /// Its address without the fault-injecting proxy.
    String direct() {
        return server == null ? endpoint() : "127.0.0.1:" + server.clientPort();
    }

    void close() throws IOException {
        if (server != null) {
            server.stopWithoutTransfer();
            server = null;
        }
        clients.close();
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public String toString() {
        return "member " + id;
    }
}
