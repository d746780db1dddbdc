package io.balsa.server.service.lock;

/// Why a client does not hold a lock or is not the leader. The messages are etcd's.
public final class LockFailure extends Exception {
    private static final long serialVersionUID = 1;

    private LockFailure(String message) {
        super(message, null, false, false);
    }

    /// The client's key was deleted while it waited, usually because its lease expired.
    static LockFailure lostKey() {
        return new LockFailure("mutex: session is expired");
    }

    /// The client is not, or is no longer, the leader.
    static LockFailure notLeader() {
        return new LockFailure("election: not leader");
    }

    /// The election has no candidate.
    static LockFailure noLeader() {
        return new LockFailure("election: no leader");
    }
}
