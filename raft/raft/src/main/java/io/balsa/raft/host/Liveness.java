package io.balsa.raft.host;

import io.balsa.raft.model.MemberId;

/// Which hosts were live at one point in time. It may be wrong: safety does not depend on it.
interface Liveness {
    /// The session of a host that is not live.
    long DOWN = 0;

    /// A number that changes whenever the host of `member` restarts or becomes live again, or
    /// [#DOWN].
    long session(MemberId member);

    default boolean isLive(MemberId member) {
        return session(member) != DOWN;
    }
}
