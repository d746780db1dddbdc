package io.balsa.server.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.codec.Sha256;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.SortedMap;
import java.util.TreeMap;

/// The cluster id that members compare when they connect: a hash of the cluster name in the upper
/// half, and of the initial members in the lower half.
///
/// Each initial member computes it from its own configuration, so members whose configurations
/// differ reject each other. Later starts use the id in the data directory, because the peer list
/// may have been updated. Only the name must stay the same.
///
/// A member that founds a cluster alone has no one to agree with, and draws the lower half at
/// random. If it loses its data and starts with the same settings, it then founds another cluster,
/// instead of writing a second history for the one that has since grown around it.
///
/// A joining member gets the id from a running member ([MemberIdentity]), or is given it.
public final class ClusterId {
    private ClusterId() {}

    /// The effective id for this member.
    ///
    /// @throws IOException if the id in the data directory cannot be read
    static long effective(ServerConfig config) throws IOException {
        var configured = of(config);
        var kept =
                DataDirectory.ownerOf(config.node().dataDirectory())
                        .map(DataDirectory.Owner::cluster)
                        .orElse(configured);
        return haveSameName(kept, configured) ? kept : configured;
    }

    /// A new id with the name of `id`.
    public static long unique(long id) {
        return id ^ Integer.toUnsignedLong(new SecureRandom().nextInt());
    }

    static boolean haveSameName(long one, long other) {
        return one >>> Integer.SIZE == other >>> Integer.SIZE;
    }

    /// The id according to the configuration.
    public static long of(ServerConfig config) {
        var explicit = config.cluster().id();
        if (explicit != null) {
            return explicit;
        }
        var members = new StringBuilder();
        initialMembers(config)
                .forEach((id, at) -> members.append(id).append('=').append(at).append('\n'));
        var name = digest(config.cluster().name());
        return (long) name << Integer.SIZE | Integer.toUnsignedLong(digest(members.toString()));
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
