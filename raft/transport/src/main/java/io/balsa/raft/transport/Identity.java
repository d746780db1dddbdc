package io.balsa.raft.transport;

import io.balsa.raft.core.MemberId;

import java.util.HexFormat;

/// What members compare before they accept each other.
///
/// @param cluster a number that all members of a cluster compute from their configuration
/// @param member the member itself
public record Identity(long cluster, MemberId member) {
    @Override
    public String toString() {
        return "member " + member + " of cluster " + clusterName(cluster);
    }

    static String clusterName(long cluster) {
        return HexFormat.of().toHexDigits(cluster);
    }
}
