package io.balsa.server.service.request;

import io.balsa.kv.store.model.Problem;

/// The kinds of failures that clients must tell apart. Each API has one error code for each.
public enum FailureCategory {
    /// The request is invalid.
    INVALID,
    /// The request is larger than the group accepts.
    TOO_LARGE,
    /// A number in the request, such as a revision, is out of range.
    OUT_OF_RANGE,
    /// The request needs something that does not exist, such as a lease.
    NOT_FOUND,
    /// The present state of the store does not allow it: a lease exists already.
    CONFLICT,
    /// The client did not say who it is, or could not prove it.
    UNAUTHENTICATED,
    /// The client does not have the permission.
    PERMISSION_DENIED,
    /// The session has expired, so nobody knows whether an earlier attempt was applied.
    SESSION_LOST,
    /// The log contains a command that this version cannot read.
    UNREADABLE_COMMAND,
    /// The group has no such member, or the member does not have the required role.
    UNKNOWN_MEMBER,
    /// The group already exists.
    ALREADY_FOUNDED,
    /// The present membership does not allow the change.
    REFUSED,
    /// No leader is known, or none was found in time.
    NO_LEADER,
    /// Only the leader can do this, and another member leads.
    NOT_LEADER,
    /// The leader changed during the request.
    LEADER_CHANGED,
    /// The leader accepted the write, and then did not answer any more.
    LEADER_LOST,
    /// A limit is reached, which the message names.
    OVERLOADED,
    /// The leader's disk is full. Reads still work.
    DISK_FULL,
    /// The store has reached its quota. Reads and deletes still work.
    STORE_FULL,
    /// The request did not finish in time.
    TIMED_OUT,
    /// This member is shutting down, or has failed.
    STOPPED;

    static FailureCategory of(Problem problem) {
        return switch (problem.category()) {
            case INVALID -> INVALID;
            case TOO_LARGE -> TOO_LARGE;
            case OUT_OF_RANGE -> OUT_OF_RANGE;
            case NOT_FOUND -> NOT_FOUND;
            case CONFLICT -> CONFLICT;
            case STORE_FULL -> STORE_FULL;
            case UNAUTHENTICATED -> UNAUTHENTICATED;
            case PERMISSION_DENIED -> PERMISSION_DENIED;
            case SESSION_LOST -> SESSION_LOST;
            case UNREADABLE_COMMAND -> UNREADABLE_COMMAND;
        };
    }
}
