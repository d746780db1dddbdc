package io.balsa.server.api.etcd;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.RequestFailure;
import io.grpc.Status;
import io.grpc.StatusException;

import java.util.concurrent.CompletableFuture;

/// Converts failures of etcd's membership service. Its clients match on these messages.
final class MemberErrors {
    static final Status BAD_URLS = etcd(Status.INVALID_ARGUMENT, "given member URLs are invalid");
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
    private static final Status UNHEALTHY = etcd(Status.UNAVAILABLE, "unhealthy cluster");

    private MemberErrors() {}

    static StatusException exception(Throwable failure) {
        return FailureCauses.of(failure) instanceof RequestFailure known
                ? of(known).withCause(known).asException()
                : EtcdErrors.exception(failure);
    }

    /// A learner that has not caught up is out of sync for its own promotion, and an unstarted
    /// member for any other change.
    static <T> CompletableFuture<T> ofPromotion(Throwable failure) {
        var isBehind =
                FailureCauses.of(failure) instanceof RequestFailure known
                        && known.rejection() instanceof ChangeRejection.NotCaughtUp;
        return CompletableFuture.failedFuture(isBehind ? NOT_IN_SYNC.asException() : failure);
    }

    private static Status of(RequestFailure failure) {
        return switch (failure.rejection()) {
            case ChangeRejection.NoMajorityLeft _ -> UNHEALTHY;
            case ChangeRejection.EmptyMembership _, ChangeRejection.NotCaughtUp _ ->
                    TOO_FEW_MEMBERS;
            case ChangeRejection.MemberExists _ -> URL_EXISTS;
            case null ->
                    switch (failure.category()) {
                        case INVALID -> BAD_URLS;
                        case CHANGE_REJECTED -> TOO_FEW_MEMBERS;
                        default -> EtcdErrors.of(failure);
                    };
            default -> EtcdErrors.of(failure);
        };
    }

    private static Status etcd(Status code, String message) {
        return code.withDescription("etcdserver: " + message);
    }
}
