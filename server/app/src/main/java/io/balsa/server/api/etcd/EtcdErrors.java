package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.Problem;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;
import io.grpc.StatusException;

import java.util.concurrent.CompletableFuture;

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

    static final Status NO_LEADER = of(Reason.NO_LEADER);
    static final Status STARTING = etcd(Status.UNAVAILABLE, "no leader yet");
    static final Status SERVER_STOPPED = of(Reason.STOPPED);

    static final Status BAD_TRANSFEREE = etcd(Status.FAILED_PRECONDITION, "bad leader transferee");
    static final Status NOT_LEADER = of(Reason.NOT_LEADER);
    static final Status NO_VERSION = invalid("wrong downgrade target version format");
    static final Status BAD_DOWNGRADE = invalid("invalid downgrade target version");
    static final Status NO_DOWNGRADE =
            etcd(Status.FAILED_PRECONDITION, "no inflight downgrade job");
    static final Status MEMBER_NOT_FOUND = of(Reason.UNKNOWN_MEMBER);
    static final Status BAD_URLS = invalid("given member URLs are invalid");
    static final Status URL_EXISTS = etcd(Status.FAILED_PRECONDITION, "Peer URLs already exists");
    static final Status NOT_A_LEARNER =
            etcd(Status.FAILED_PRECONDITION, "can only promote a learner member");
    private static final Status NOT_IN_SYNC =
            etcd(
                    Status.FAILED_PRECONDITION,
                    "can only promote a learner member which is in sync with leader");
    private static final Status TOO_FEW_MEMBERS =
            etcd(
                    Status.FAILED_PRECONDITION,
                    "re-configuration failed due to not enough started members");

    private EtcdErrors() {}

    /// Converts any failure of a request.
    static StatusException exception(Throwable failure) {
        return GrpcService.exception(failure, EtcdErrors::of);
    }

    static Status of(Problem problem) {
        return of(RequestFailure.of(problem));
    }

    /// etcd's own clients never retry a write that failed with `UNAVAILABLE`, because it may have
    /// been applied. Here, "leader changed" and "no leader" mean that it was not.
    static Status of(RequestFailure failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case NO_LEADER, LEADER_CHANGED, OVERLOADED ->
                    of(failure.mayHaveBeenApplied() ? Reason.TIMED_OUT : failure.reason());
            // etcd's clients log in when they see this code with this message.
            case UNAUTHENTICATED ->
                    message.equals(Problem.USER_EMPTY.message())
                            ? invalid(message)
                            : etcd(Status.UNAUTHENTICATED, message);
            case VALUE_UNAVAILABLE, STEPPED_ASIDE ->
                    Status.UNAVAILABLE.withDescription("balsa: " + message);
            default ->
                    failure.reason().etcdText().isEmpty()
                            ? etcd(failure.reason().status(), message)
                            : of(failure.reason());
        };
    }

    private static Status of(Reason reason) {
        return etcd(reason.status(), reason.etcdText());
    }

    /// A failure of the membership service.
    static Status ofMembership(RequestFailure failure) {
        return switch (failure.rejection()) {
            case ChangeRejection.NoMajorityLeft _ -> etcd(Status.UNAVAILABLE, "unhealthy cluster");
            case ChangeRejection.EmptyMembership _, ChangeRejection.NotCaughtUp _ ->
                    TOO_FEW_MEMBERS;
            case ChangeRejection.MemberExists _ -> URL_EXISTS;
            case null ->
                    switch (failure.reason()) {
                        case INVALID -> BAD_URLS;
                        case CHANGE_REJECTED -> TOO_FEW_MEMBERS;
                        default -> of(failure);
                    };
            default -> of(failure);
        };
    }

    /// A learner that has not caught up is out of sync for its own promotion, and an unstarted
    /// member for any other change.
    static <T> CompletableFuture<T> ofPromotion(Throwable failure) {
        var isBehind =
                FailureCauses.of(failure) instanceof RequestFailure known
                        && known.rejection() instanceof ChangeRejection.NotCaughtUp;
        return CompletableFuture.failedFuture(isBehind ? NOT_IN_SYNC.asException() : failure);
    }

    /// The error for a feature of etcd that Balsa does not support (yet).
    static Status unsupported(String what) {
        return Status.UNIMPLEMENTED.withDescription("balsa: " + what);
    }

    private static Status invalid(String message) {
        return etcd(Status.INVALID_ARGUMENT, message);
    }

    private static Status etcd(Status code, String message) {
        return code.withDescription(Reason.ETCD_PREFIX + message);
    }
}
