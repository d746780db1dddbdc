package io.balsa.embedded;

import io.balsa.server.startup.OpenPorts;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// How an [EmbeddedMember] starts.
///
/// @param settings by their keys, as in the configuration of a server
/// @param ports which ports it opens
public record MemberOptions(Map<String, String> settings, OpenPorts ports) {
    private static final String ANY_PORT = "127.0.0.1:0";

    /// Smaller than that of a server, because a member writes zeros to the first before it starts.
    private static final String LOG_SEGMENT_BYTES = Integer.toString(16 << 20);

    public MemberOptions {
        settings = Map.copyOf(settings);
    }

    /// A member that is alone in its group and opens no port.
    ///
    /// @param folder for its data; created if it does not exist
    public static MemberOptions standalone(Path folder) {
        return new MemberOptions(usual(folder), OpenPorts.NONE).with("node.listen_addr", ANY_PORT);
    }

    /// One of several members, each in a process of its own. The group exists as soon as a majority
    /// of them runs.
    ///
    /// @param folder for its data; created if it does not exist
    /// @param id which of the members it is
    /// @param members the first members of the group: their ids, and the addresses where they
    ///   listen for each other, such as `10.0.0.1:2380`. The same on all of them
    /// @throws IllegalArgumentException if it is none of them
    public static MemberOptions ofCluster(Path folder, long id, Map<Long, String> members) {
        var others = new TreeMap<>(members);
        var listen = others.remove(id);
        if (listen == null) {
            throw new IllegalArgumentException(
                    "member %d is none of the members %s".formatted(id, members.keySet()));
        }
        var peers = new StringBuilder();
        others.forEach((other, address) ->
                peers.append(peers.isEmpty() ? "" : ",").append(other).append('=').append(address));
        return new MemberOptions(usual(folder), OpenPorts.PEER_ONLY)
                .with("node.node_id", Long.toString(id))
                .with("node.listen_addr", listen)
                .with("cluster.peers", peers.toString());
    }

    private static Map<String, String> usual(Path folder) {
        return Map.of(
                "node.data_dir",
                folder.toString(),
                "http.listen_addr",
                ANY_PORT,
                "cluster.bootstrap",
                "true",
                "raft.log_segment_bytes",
                LOG_SEGMENT_BYTES);
    }

    /// The same, with a port for clients in other processes, `balsa` and browsers.
    ///
    /// @param address such as `127.0.0.1:2379`; port 0 means any that is free
    public MemberOptions withClientPort(String address) {
        return new MemberOptions(with("http.listen_addr", address).settings, OpenPorts.ALL);
    }

    /// The same, with another setting.
    ///
    /// @param key one of docs/operate/configuration.md, such as `raft.election_timeout_ms`
    public MemberOptions with(String key, String value) {
        var changed = new HashMap<>(settings);
        changed.put(key, value);
        return new MemberOptions(changed, ports);
    }
}
