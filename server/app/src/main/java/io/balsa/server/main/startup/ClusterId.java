package io.balsa.server.main.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.main.config.ServerConfig;

import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;

/// The cluster id that a configuration implies: a hash of the cluster name in the upper half, and
/// of the initial members in the lower half.
///
/// Each initial member computes it from its own configuration, so members whose configurations
/// differ reject each other. Later starts use the id in the data directory.
public final class ClusterId {
    private ClusterId() {}

    /// The id according to the configuration.
    public static long of(ServerConfig config) {
        var explicit = config.cluster().id();
        if (explicit != null) {
            return explicit;
        }
        var members = new StringBuilder();
        initialMembers(config)
                .forEach((id, at) -> members.append(id).append('=').append(at).append('\n'));
        return (long) nameHash(config) << Integer.SIZE
                | Integer.toUnsignedLong(digest(members.toString()));
    }

    /// The hash of the configured name. The id of a cluster that `etcdutl` has restored lacks it.
    public static int nameHash(ServerConfig config) {
        return digest(config.cluster().name());
    }

    private static int digest(String text) {
        return ByteBuffer.wrap(Sha256.digest().digest(text.getBytes(UTF_8))).getInt();
    }

    /// The initial members with their addresses: the peers, and this member unless it is joining.
    static SortedMap<MemberId, String> initialMembers(ServerConfig config) {
        var members = new TreeMap<MemberId, String>();
        if (!config.cluster().isJoining()) {
            members.put(config.node().id(), config.node().advertised().toString());
        }
        config.cluster().peers().forEach(peer -> members.put(peer.id(), peer.address().toString()));
        return members;
    }
}
