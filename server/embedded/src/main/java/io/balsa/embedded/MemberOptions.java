package io.balsa.embedded;

import io.balsa.server.main.startup.OpenPorts;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// The options of an [EmbeddedMember]. Immutable.
public final class MemberOptions {
    private static final String ANY_PORT = "127.0.0.1:0";

    /// Smaller than a server's, because a member zero-fills its first segment at start-up.
    private static final String LOG_SEGMENT_BYTES = Integer.toString(16 << 20);

    private final Map<String, String> settings;
    private final OpenPorts ports;

    MemberOptions(Map<String, String> settings, OpenPorts ports) {
        this.settings = Map.copyOf(settings);
        this.ports = ports;
    }

    Map<String, String> settings() {
        return settings;
    }

    OpenPorts ports() {
        return ports;
    }

    /// A single-member cluster that opens no port.
    ///
    /// @param directory the data directory; created if it does not exist
    public static MemberOptions standalone(Path directory) {
        return new MemberOptions(defaults(directory), OpenPorts.NONE)
                .with("node.listen_addr", ANY_PORT);
    }

    /// One member of a cluster of several, each in its own process. A new cluster is available once
    /// all have started, and from then on while a majority is running.
    ///
    /// @param directory the data directory; created if it does not exist
    /// @param id this member's id
    /// @param members the ids and peer addresses of the initial members, such as `10.0.0.1:2380`.
    ///   Must be identical on all of them
    /// @throws IllegalArgumentException if `id` is not among `members`
    public static MemberOptions ofCluster(Path directory, long id, Map<Long, String> members) {
        var others = new TreeMap<>(members);
        var listen = others.remove(id);
        if (listen == null) {
            throw new IllegalArgumentException(
                    "member %d is not among the members %s".formatted(id, members.keySet()));
        }
        var peers = new StringBuilder();
        others.forEach((other, address) ->
                peers.append(peers.isEmpty() ? "" : ",").append(other).append('=').append(address));
        return new MemberOptions(defaults(directory), OpenPorts.PEER_ONLY)
                .with("node.node_id", Long.toString(id))
                .with("node.listen_addr", listen)
                .with("cluster.peers", peers.toString());
    }

    private static Map<String, String> defaults(Path directory) {
        return Map.of(
                "node.data_dir",
                directory.toString(),
                "http.listen_addr",
                ANY_PORT,
                "cluster.bootstrap",
                "true",
                "internal.log_segment_bytes",
                LOG_SEGMENT_BYTES);
    }

    /// A copy that opens a client port for other processes, the `balsa` command and the web
    /// console.
    ///
    /// @param address such as `127.0.0.1:2379`; port 0 selects a free port
    public MemberOptions withClientPort(String address) {
        return new MemberOptions(with("http.listen_addr", address).settings, OpenPorts.ALL);
    }

    /// A copy with one more setting.
    ///
    /// @param key a key from docs/operate/configuration.md, such as `raft.election_timeout_ms`
    public MemberOptions with(String key, String value) {
        var changed = new HashMap<>(settings);
        changed.put(key, value);
        return new MemberOptions(changed, ports);
    }
}
