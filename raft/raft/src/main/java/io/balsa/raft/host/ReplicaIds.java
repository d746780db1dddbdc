package io.balsa.raft.host;

import io.balsa.raft.model.MemberId;

/// The member ids of replicas. A group never reuses an id, but its replica may return to a host
/// that it has left. So the ids on host 3 are 3, 1,000,003, 2,000,003 and so on.
public final class ReplicaIds {
    private static final long STRIDE = 1_000_000;

    private ReplicaIds() {}

    /// Returns `host` if it is a valid id for a host.
    public static MemberId checkHost(MemberId host) {
        if (!isHost(host)) {
            throw new IllegalArgumentException(
                    "a host id must be between 1 and %d, got %s".formatted(STRIDE - 1, host));
        }
        return host;
    }

    static boolean isHost(MemberId id) {
        return id.value() < STRIDE;
    }

    /// A multiple of the stride yields an id that no host has.
    public static MemberId hostOf(MemberId member) {
        return isHost(member) ? member : MemberId.of((member.value() - 1) % STRIDE + 1);
    }

    /// The id of the next replica on the same host.
    static MemberId next(MemberId member) {
        return MemberId.of(member.value() + STRIDE);
    }

    /// The id of the previous replica on the same host, of which there must be one.
    static MemberId previous(MemberId member) {
        return MemberId.of(member.value() - STRIDE);
    }
}
