package io.balsa.client;

import io.balsa.client.call.CallRequest.Target;

/// What a read guarantees.
public enum Consistency {
    /// Sees every write that was acknowledged before the read began, by any member.
    LINEARIZABLE,
    /// Also linearizable, but sent to the members round-robin, which takes load off the leader.
    FOLLOWER,
    /// Sees what the contacted member has applied, which may be stale. Works without a leader. etcd
    /// calls this serializable.
    LOCAL;

    io.balsa.wire.v1.Consistency toProto() {
        return switch (this) {
            case LINEARIZABLE -> io.balsa.wire.v1.Consistency.CONSISTENCY_LINEARIZABLE;
            case FOLLOWER -> io.balsa.wire.v1.Consistency.CONSISTENCY_FOLLOWER;
            case LOCAL -> io.balsa.wire.v1.Consistency.CONSISTENCY_LOCAL;
        };
    }

    Target target() {
        return this == FOLLOWER ? new Target.Followers() : new Target.AnyMember();
    }
}
