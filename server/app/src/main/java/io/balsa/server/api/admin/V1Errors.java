package io.balsa.server.api.admin;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.net.limit.UnexpectedErrorLog;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.ErrorDetail.Reason;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.protobuf.ProtoUtils;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.util.function.Supplier;

/// Converts failures for clients: a code, a message, and an [ErrorDetail] in a trailer.
///
/// @param state this member's view of the cluster
public record V1Errors(Supplier<RaftState> state, MemberAddressLookup addresses) {
    static final Metadata.Key<ErrorDetail> DETAIL =
            Metadata.Key.of(
                    "balsa-error-bin",
                    ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));

    /// Clients accept trailers of a few kilobytes.
    private static final int MESSAGE_CHARS_MAX = 1_000;

    private static final UnexpectedErrorLog UNEXPECTED =
            new UnexpectedErrorLog(LoggerFactory.getLogger(V1Errors.class));

    StatusException invalid(String message) {
        return exception(Status.INVALID_ARGUMENT, Reason.REASON_INVALID, message, false);
    }

    StatusException stopping() {
        return exception(
                Status.UNAVAILABLE,
                Reason.REASON_STOPPED,
                "this member is shutting down: use another member",
                false);
    }

    StatusException tooMany(String what, int max) {
        return exception(
                Status.RESOURCE_EXHAUSTED,
                Reason.REASON_OVERLOADED,
                "too many %s, the limit is %d".formatted(what, max),
                false);
    }

    StatusException of(Throwable failure) {
        return switch (FailureCauses.of(failure)) {
            case RequestFailure known -> of(known);
            case StatusException known -> known;
            default -> {
                UNEXPECTED.log("could not handle a request", failure);
                yield Status.INTERNAL
                        .withDescription("internal error, see the log of this member")
                        .asException();
            }
        };
    }

    private StatusException of(RequestFailure failure) {
        var category = failure.category();
        return exception(
                code(category),
                reason(category),
                String.valueOf(failure.getMessage()),
                failure.mayHaveBeenApplied());
    }

    /// `NOT_FOUND` is reserved for unknown members, because clients rely on it to detect them.
    private static Status code(FailureCategory category) {
        return switch (category) {
            case INVALID, TOO_LARGE -> Status.INVALID_ARGUMENT;
            case OUT_OF_RANGE -> Status.OUT_OF_RANGE;
            case UNKNOWN_MEMBER -> Status.NOT_FOUND;
            case NOT_FOUND, CONFLICT, SESSION_LOST, ALREADY_BOOTSTRAPPED, CHANGE_REJECTED ->
                    Status.FAILED_PRECONDITION;
            case UNAUTHENTICATED -> Status.UNAUTHENTICATED;
            case PERMISSION_DENIED -> Status.PERMISSION_DENIED;
            case UNREADABLE_COMMAND -> Status.INTERNAL;
            case NO_LEADER, NOT_LEADER, LEADER_CHANGED, LEADER_LOST, VALUE_UNAVAILABLE, STOPPED ->
                    Status.UNAVAILABLE;
            case OVERLOADED, DISK_FULL, STORE_FULL -> Status.RESOURCE_EXHAUSTED;
            case TIMED_OUT -> Status.DEADLINE_EXCEEDED;
        };
    }

    private Reason reason(FailureCategory category) {
        return switch (category) {
            case INVALID, OUT_OF_RANGE, CONFLICT, UNREADABLE_COMMAND, UNKNOWN_MEMBER ->
                    Reason.REASON_INVALID;
            case NOT_FOUND -> Reason.REASON_NOT_FOUND;
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                    Reason.REASON_UNSPECIFIED; // The status code is sufficient.
            case TOO_LARGE -> Reason.REASON_TOO_LARGE;
            case SESSION_LOST -> Reason.REASON_SESSION_LOST;
            case ALREADY_BOOTSTRAPPED -> Reason.REASON_ALREADY_INITIALIZED;
            case CHANGE_REJECTED -> Reason.REASON_CHANGE_REJECTED;
            case NO_LEADER -> noLeader();
            case NOT_LEADER -> Reason.REASON_NOT_LEADER;
            case LEADER_CHANGED -> Reason.REASON_LEADER_CHANGED;
            case LEADER_LOST -> Reason.REASON_LEADER_LOST;
            case OVERLOADED -> Reason.REASON_OVERLOADED;
            case DISK_FULL -> Reason.REASON_DISK_FULL;
            case STORE_FULL -> Reason.REASON_STORE_FULL;
            case TIMED_OUT -> Reason.REASON_TIMED_OUT;
            case VALUE_UNAVAILABLE, STOPPED -> Reason.REASON_STOPPED;
        };
    }

    private Reason noLeader() {
        return NotAMember.rejectionReason(state.get()) == null
                ? Reason.REASON_NO_LEADER
                : Reason.REASON_NOT_A_MEMBER;
    }

    private StatusException exception(
            Status code, Reason reason, String message, boolean mayHaveBeenApplied) {
        var trailers = new Metadata();
        trailers.put(DETAIL, detail(reason, mayHaveBeenApplied).build());
        return code.withDescription(message).asException(trailers);
    }

    /// The detail for a failure whose status carries etcd's message instead of ours. It may quote
    /// the request.
    ErrorDetail detail(RequestFailure failure) {
        var message = String.valueOf(failure.getMessage());
        return detail(reason(failure.category()), failure.mayHaveBeenApplied())
                .setMessage(message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)))
                .build();
    }

    private ErrorDetail.Builder detail(Reason reason, boolean mayHaveBeenApplied) {
        var now = state.get();
        var detail =
                ErrorDetail.newBuilder().setReason(reason).setMayHaveHappened(mayHaveBeenApplied);
        @Nullable MemberId leader = now.leader();
        if (leader != null) {
            detail.setLeader(addresses.of(leader, now.membership()));
        }
        return detail;
    }
}
