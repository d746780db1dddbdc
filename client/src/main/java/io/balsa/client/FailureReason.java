package io.balsa.client;

/// Why a call failed.
public enum FailureReason {
    /// The request is invalid; retrying does not help.
    INVALID,
    /// The member requires a login, an admin token or a certificate; the message says which.
    UNAUTHENTICATED,
    /// The client's token has expired or was invalidated. The client logs in again.
    LOGIN_EXPIRED,
    /// The user lacks the required permission.
    PERMISSION_DENIED,
    /// The cluster has no such member.
    UNKNOWN_MEMBER,
    /// The request needs something that does not exist, such as a lease.
    NOT_FOUND,
    /// No member could be reached.
    UNREACHABLE,
    /// No leader is known, or the leader changed before the request was committed.
    NO_LEADER,
    /// The request requires the leader, and the contacted member is not the leader.
    NOT_LEADER,
    /// The contacted members do not belong to a cluster, or were removed from it.
    NOT_A_MEMBER,
    /// A limit of the client or the cluster was reached. A later retry may succeed.
    OVERLOADED,
    /// The leader's disk is full. Reads still work.
    DISK_FULL,
    /// The store has reached its quota. Reads and deletes still work.
    STORE_FULL,
    /// The request or response is larger than the cluster or client allows.
    TOO_LARGE,
    /// The call timed out. The cause is the most informative error from a member.
    TIMED_OUT,
    /// The member is shutting down or has failed.
    STOPPED,
    /// The store has evicted the client's session. The next write opens a new one.
    SESSION_LOST,
    /// The cluster rejected the membership or leadership change; the message says what to do.
    CHANGE_REJECTED,
    /// The member already belongs to a cluster.
    ALREADY_INITIALIZED,
    /// The requested revision was compacted.
    COMPACTED,
    /// Another cluster responds at the endpoints, such as one that was restored from a backup.
    CLUSTER_CHANGED,
    /// The server does not implement this call: it is an etcd member, or the endpoint is not the
    /// client port.
    UNSUPPORTED,
    /// The client was closed.
    CLOSED,
    /// The calling thread was interrupted, and its interrupt flag is still set. The call itself is
    /// not cancelled.
    INTERRUPTED,
    /// An internal error in the member, or the endpoint is not a Balsa member. See the member's
    /// log.
    INTERNAL;

    /// Whether a retry may succeed soon, after a backoff or on another member.
    public boolean isTransient() {
        return switch (this) {
            case UNREACHABLE,
                    NO_LEADER,
                    NOT_LEADER,
                    NOT_A_MEMBER,
                    OVERLOADED,
                    TIMED_OUT,
                    STOPPED,
                    LOGIN_EXPIRED ->
                    true;
            case INVALID,
                    UNAUTHENTICATED,
                    PERMISSION_DENIED,
                    NOT_FOUND,
                    UNKNOWN_MEMBER,
                    DISK_FULL,
                    STORE_FULL,
                    TOO_LARGE,
                    SESSION_LOST,
                    CHANGE_REJECTED,
                    ALREADY_INITIALIZED,
                    COMPACTED,
                    UNSUPPORTED,
                    CLUSTER_CHANGED,
                    CLOSED,
                    INTERRUPTED,
                    INTERNAL ->
                    false;
        };
    }
}
