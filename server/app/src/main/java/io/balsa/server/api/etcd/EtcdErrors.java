package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.net.limit.UnexpectedErrorLog;
import io.balsa.server.service.lock.LockFailure;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.RequestFailure;
import io.grpc.Status;
import io.grpc.StatusException;

import org.slf4j.LoggerFactory;

/// Converts failures into etcd's errors. Clients check the code, and some check the message.
final class EtcdErrors {
    static final Status KEY_NOT_PROVIDED = of(Problem.KEY_NOT_PROVIDED);
    static final Status INVALID_SORT = invalid("invalid sort option");
    static final Status VALUE_PROVIDED = invalid("value is provided");
    static final Status LEASE_PROVIDED = invalid("lease is provided");
    static final Status EMPTY_OPERATION = invalid("key not found");
    static final Status STREAM_ORDER =
            Status.UNIMPLEMENTED.withDescription("RangeStream does not support custom sort orders");
    static final Status STREAM_FILTER =
            Status.UNIMPLEMENTED.withDescription("RangeStream does not support revision filters");

    static final Status NO_LEADER = etcd(Status.UNAVAILABLE, "no leader");
    static final Status STARTING = etcd(Status.UNAVAILABLE, "no leader yet");
    static final Status SERVER_STOPPED = etcd(Status.UNAVAILABLE, "server stopped");

    static final Status BAD_TRANSFEREE = etcd(Status.FAILED_PRECONDITION, "bad leader transferee");
    static final Status NOT_LEADER = etcd(Status.FAILED_PRECONDITION, "not leader");
    static final Status NO_VERSION = invalid("wrong downgrade target version format");
    static final Status BAD_DOWNGRADE = invalid("invalid downgrade target version");
    static final Status NO_DOWNGRADE =
            etcd(Status.FAILED_PRECONDITION, "no inflight downgrade job");
    static final Status MEMBER_NOT_FOUND = etcd(Status.NOT_FOUND, "member not found");

    private static final String TIMED_OUT = "request timed out";

    private static final UnexpectedErrorLog UNEXPECTED =
            new UnexpectedErrorLog(LoggerFactory.getLogger(EtcdErrors.class));

    private EtcdErrors() {}

    /// Converts any failure of a request.
    static StatusException exception(Throwable failure) {
        return switch (FailureCauses.of(failure)) {
            case RequestFailure known -> of(known).withCause(known).asException();
            case ValueUnavailableException damage -> exception(RequestFailure.of(damage));
            case StatusException known -> known;
            // In etcd, all errors of these services have this code.
            case LockFailure known ->
                    Status.UNKNOWN.withDescription(known.getMessage()).asException();

            case Throwable unexpected -> {
                UNEXPECTED.log("could not handle a request", unexpected);
                yield Status.INTERNAL
                        .withDescription("balsa: internal error, see this member's log")
                        .asException();
            }
        };
    }

    static Status of(Problem problem) {
        return of(RequestFailure.of(problem));
    }

    /// etcd's own clients never retry a write that failed with `UNAVAILABLE`, because it may have
    /// been applied. Here, "leader changed" and "no leader" mean that it was not.
    static Status of(RequestFailure failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure.category()) {
            case INVALID -> invalid(message);
            case TOO_LARGE -> invalid("request is too large");
            case OUT_OF_RANGE -> etcd(Status.OUT_OF_RANGE, message);
            case NOT_FOUND -> etcd(Status.NOT_FOUND, message);
            case CONFLICT, SESSION_LOST, ALREADY_BOOTSTRAPPED, CHANGE_REJECTED ->
                    etcd(Status.FAILED_PRECONDITION, message);
            // etcd's clients log in when they see this code with this message.
            case UNAUTHENTICATED ->
                    message.equals(Problem.USER_EMPTY.message())
                            ? invalid(message)
                            : etcd(Status.UNAUTHENTICATED, message);
            case PERMISSION_DENIED -> etcd(Status.PERMISSION_DENIED, message);
            case UNREADABLE_COMMAND -> etcd(Status.INTERNAL, message);
            case UNKNOWN_MEMBER -> MEMBER_NOT_FOUND;
            case NOT_LEADER -> NOT_LEADER;
            case NO_LEADER -> unavailable(failure, "no leader");
            case LEADER_CHANGED -> unavailable(failure, "leader changed");
            case LEADER_LOST ->
                    etcd(
                            Status.UNAVAILABLE,
                            TIMED_OUT + ", possibly due to previous leader failure");
            case OVERLOADED ->
                    failure.mayHaveBeenApplied()
                            ? etcd(Status.UNAVAILABLE, TIMED_OUT)
                            : etcd(Status.RESOURCE_EXHAUSTED, "too many requests");
            case DISK_FULL, STORE_FULL ->
                    etcd(Status.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");
            case TIMED_OUT -> etcd(Status.UNAVAILABLE, TIMED_OUT);
            case VALUE_UNAVAILABLE -> Status.UNAVAILABLE.withDescription("balsa: " + message);
            case STOPPED -> SERVER_STOPPED;
        };
    }

    private static Status unavailable(RequestFailure failure, String ifNotApplied) {
        return etcd(Status.UNAVAILABLE, failure.mayHaveBeenApplied() ? TIMED_OUT : ifNotApplied);
    }

    /// The error for a feature of etcd that Balsa does not support (yet).
    static Status unsupported(String what) {
        return Status.UNIMPLEMENTED.withDescription("balsa: " + what);
    }

    private static Status invalid(String message) {
        return etcd(Status.INVALID_ARGUMENT, message);
    }

    private static Status etcd(Status code, String message) {
        return code.withDescription("etcdserver: " + message);
    }
}
