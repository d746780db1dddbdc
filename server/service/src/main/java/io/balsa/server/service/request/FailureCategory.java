package io.balsa.server.service.request;

import io.balsa.kv.store.model.Problem;

/// The kinds of failures that clients must tell apart. Each API has one error code for each.
public enum FailureCategory {
    /// The request is invalid.
    INVALID,
    /// The request is larger than the cluster accepts.
    TOO_LARGE,
    /// A number in the request, such as a revision, is out of range.
    OUT_OF_RANGE,
    /// The request needs something that does not exist, such as a lease.
    NOT_FOUND,
    /// The request conflicts with the current state: for example, the lease already exists.
    CONFLICT,
    /// The client's credentials are missing or invalid.
    UNAUTHENTICATED,
    /// The client does not have the permission.
    PERMISSION_DENIED,
    /// The session has expired, so it is unknown whether an earlier attempt was applied.
    SESSION_LOST,
    /// The log contains a command that this version cannot read.
    UNREADABLE_COMMAND,
    /// The cluster has no such member, or the member does not have the required role.
    UNKNOWN_MEMBER,
    /// The cluster already exists.
    ALREADY_BOOTSTRAPPED,
    /// The current membership does not allow the change.
    CHANGE_REJECTED,
    /// No leader is known, or none was found in time.
    NO_LEADER,
    /// Only the leader can do this, and this member is not the leader.
    NOT_LEADER,
    /// The leader changed during the request.
    LEADER_CHANGED,
    /// The leader accepted the write, and then stopped responding.
    LEADER_LOST,
    /// A limit was reached. The message names it.
    OVERLOADED,
    /// The leader's disk is full. Reads still work.
    DISK_FULL,
    /// The store has reached its quota. Reads and deletes still work.
    STORE_FULL,
    /// The request did not finish in time.
    TIMED_OUT,
    /// This member cannot read a value from its disk. Other members can.
    VALUE_UNAVAILABLE,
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
