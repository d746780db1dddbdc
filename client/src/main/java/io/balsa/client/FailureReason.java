package io.balsa.client;

/// Why a call failed.
public enum FailureReason {
    /// The request is invalid, and repeating it does not help.
    INVALID,
    /// The member requires a login, an admin token or a certificate; the message says which.
    UNAUTHENTICATED,
    /// The member no longer accepts the client's login. The client logs in again.
    LOGIN_EXPIRED,
    /// The user may not do this.
    PERMISSION_DENIED,
    /// The group has no such member.
    UNKNOWN_MEMBER,
    /// The request needs something that does not exist, such as a lease.
    NOT_FOUND,
    /// No member could be reached.
    UNREACHABLE,
    /// No leader is known, or the leader changed before it had decided.
    NO_LEADER,
    /// Only the leader can do this, and the asked member does not lead.
    NOT_LEADER,
    /// The asked members belong to no group, or no longer do.
    NOT_A_MEMBER,
    /// A limit of the client or the group is reached. It may work later.
    OVERLOADED,
    /// The leader's disk is full. Reads still work.
    DISK_FULL,
    /// The store has reached its quota. Reads and deletes still work.
    STORE_FULL,
    /// The request or answer is larger than the group or client allows.
    TOO_LARGE,
    /// There was no answer within the deadline. The cause is the most useful answer of a member.
    TIMED_OUT,
    /// The member is shutting down or has failed.
    STOPPED,
    /// The store has forgotten the client's session. The next write opens a new one.
    SESSION_LOST,
    /// The group refuses the change now; the message says what to do.
    CHANGE_REJECTED,
    /// The member already belongs to a group.
    ALREADY_INITIALIZED,
    /// The requested revision was compacted.
    COMPACTED,
    /// The member does not know this kind of request: it is one of etcd, or the endpoint is not the
    /// client port.
    UNSUPPORTED,
    /// The client was closed, or the calling thread was interrupted.
    CLOSED,
    /// A bug in the member, or the endpoint is not a Balsa member. Its log says more.
    INTERNAL;

    /// May the same call succeed soon, after waiting or at another member?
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
                    CLOSED,
                    INTERNAL ->
                    false;
        };
    }
}
