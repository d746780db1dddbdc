package io.balsa.raft.peer;

import io.balsa.raft.model.MemberId;

import java.util.HexFormat;

/// What members verify in the handshake.
///
/// @param cluster the cluster id, which all members derive from their configuration
/// @param member the member's id
public record Identity(long cluster, MemberId member) {
    /// That of a process that is not a member yet. Its transport only serves requests, and closes
    /// the connections of members.
    public static final Identity NONE = new Identity(0, MemberId.of(Long.MAX_VALUE));

    @Override
    public String toString() {
        return "member " + member + " of cluster " + clusterName(cluster);
    }

    static String clusterName(long cluster) {
        return HexFormat.of().toHexDigits(cluster);
    }
}
