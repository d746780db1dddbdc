package io.balsa.junit;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Role;
import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.startup.StartException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A member of a [BalsaCluster], and what can go wrong with it.
public final class BalsaMember {
    /// Small, because a member fills its first segment with zeros before it starts.
    private static final int SEGMENT_BYTES = 4 << 20;

    private final int id;
    private final List<Integer> ports;
    private final Path folder;
    private final FaultProxy clients = new FaultProxy();
    private Set<MemberId> separated = Set.of();
    private boolean isPaused;
    private boolean hasStarted;
    private @Nullable Server server;

    /// @param ports where the members listen for each other, in the order of their ids
    BalsaMember(int id, List<Integer> ports) throws IOException {
        this.id = id;
        this.ports = ports;
        this.folder = Files.createTempDirectory("balsa-member-");
    }

    public int id() {
        return id;
    }

    /// Its address for clients.
    public String endpoint() {
        return "127.0.0.1:" + clients.port();
    }

    /// Starts it again, with the data that it had. Does nothing if it runs.
    public void start() throws StartException {
        if (server != null) {
            return;
        }
        var settings = new HashMap<String, String>();
        settings.put("node.node_id", "" + id);
        settings.put("node.listen_addr", "127.0.0.1:" + ports.get(id - 1));
        settings.put("node.data_dir", folder.toString());
        settings.put("http.listen_addr", "127.0.0.1:0");
        settings.put("raft.log_segment_bytes", "" + SEGMENT_BYTES);
        // A leader keeps its place even if a busy machine delays it for a moment.
        settings.put("raft.election_timeout_ms", "2000");
        if (ports.size() > 1) {
            settings.put("cluster.peers", others());
        }
        settings.put("cluster.bootstrap", Boolean.toString(id == 1 && !hasStarted));
        var started = Server.start(config(settings));
        server = started;
        applySeparation();
        hasStarted = true;
        clients.forwardTo(started.clientAddress().port());
    }

    /// For streams.
    void startUnchecked() {
        try {
            start();
        } catch (StartException failure) {
            throw new IllegalStateException("%s does not start".formatted(this), failure);
        }
    }

    private static ServerConfig config(Map<String, String> settings) {
        try {
            return ConfigReader.withoutFile(settings);
        } catch (ConfigException bug) {
            throw new IllegalStateException(bug);
        }
    }

    private IntStream otherIds() {
        return IntStream.rangeClosed(1, ports.size()).filter(other -> other != id);
    }

    private String others() {
        return otherIds()
                .mapToObj(other -> other + "=127.0.0.1:" + ports.get(other - 1))
                .collect(Collectors.joining(","));
    }

    /// Saves a new group the wait for its first election.
    void campaign() {
        if (server != null && ports.size() > 1) { // One that is alone does it by itself.
            server.campaign();
        }
    }

    /// Stops it. If it leads, another member takes over.
    public void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    /// From now on, it reaches all other members but these.
    void separateFrom(Collection<BalsaMember> others) {
        separated = others.stream().map(other -> MemberId.of(other.id)).collect(Collectors.toSet());
        applySeparation();
    }

    private void applySeparation() {
        if (server != null) {
            server.separateFrom(
                    isPaused
                            ? otherIds().mapToObj(MemberId::of).collect(Collectors.toSet())
                            : separated);
        }
    }

    /// Cuts its clients off: their connections break, and new ones, too, until [#heal].
    public void disconnectClients() {
        clients.cut();
    }

    /// Lets the connections of its clients hang: they stay open, and nothing arrives. New ones
    /// hang, too, until [#heal].
    public void freeze() {
        clients.stallAfter(0);
    }

    /// Makes it look like a paused process, until [#heal]: the connections of its clients hang, and
    /// no message to or from another member arrives. If it leads, the others elect a new leader.
    /// Its own threads and timers go on.
    public void pause() {
        freeze();
        isPaused = true;
        applySeparation();
    }

    boolean isPaused() {
        return isPaused;
    }

    /// Undoes [#disconnectClients], [#freeze] and [#pause].
    public void heal() {
        isPaused = false;
        applySeparation();
        clients.cut();
        clients.heal();
    }

    public boolean isRunning() {
        return server != null;
    }

    public boolean isLeading() {
        return server != null && !isPaused && server.state().role() instanceof Role.Leader;
    }

    boolean countsOnAll() {
        return server != null && isLeading() && server.state().allVotersProven();
    }

    boolean knowsALeader() {
        return server != null && server.state().leader() != null;
    }

    /// Its address without the simulated network.
    String direct() {
        return server == null ? endpoint() : server.clientAddress().toString();
    }

    void close() throws IOException {
        if (server != null) {
            server.closeWithoutTransfer();
            server = null;
        }
        clients.close();
        try (var files = Files.walk(folder)) {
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
