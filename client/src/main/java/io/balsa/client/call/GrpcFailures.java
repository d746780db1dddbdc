package io.balsa.client.call;

import static java.util.Objects.requireNonNullElse;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.tls.TlsFailures;
import io.balsa.wire.v1.ErrorDetail;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;

/// Turns failed gRPC calls into [CallFailure]s.
public final class GrpcFailures {
    private static final Metadata.Key<ErrorDetail> DETAIL =
            Metadata.Key.of(
                    "balsa-error-bin",
                    ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));

    /// What gRPC says when a port does not speak HTTP/2.
    private static final String NO_HTTP_2 = "First received frame was not SETTINGS";

    private GrpcFailures() {}

    /// Classifies a failed gRPC call.
    ///
    /// @param changes whether the request could have changed anything
    public static CallFailure of(Throwable thrown, Endpoint endpoint, boolean changes) {
        var status = Status.fromThrowable(thrown);
        var trailers = Status.trailersFromThrowable(thrown);
        var detail = trailers == null ? null : trailers.get(DETAIL);
        var description = requireNonNullElse(status.getDescription(), status.getCode().name());
        if (detail != null && !detail.getMessage().isEmpty()) {
            description = detail.getMessage();
        }
        var message = "%s: %s".formatted(endpoint, description);
        if (detail == null) {
            var known = EtcdFailure.of(status);
            var isIndeterminate =
                    known == null ? mayHaveBeenApplied(status) : known.mayHaveBeenApplied();
            return new CallFailure(
                            known == null ? reason(status) : known.reason(),
                            describe(status, endpoint, message),
                            changes && isIndeterminate,
                            null,
                            thrown)
                    .at(endpoint);
        }
        return new CallFailure(
                        isLoginExpired(description)
                                ? FailureReason.LOGIN_EXPIRED
                                : reason(detail, status),
                        message,
                        changes && detail.getMayHaveHappened(),
                        leader(detail),
                        thrown)
                .at(endpoint);
    }

    /// The trailers of the same failure with another message. They still say whether the request
    /// may have been applied.
    static Metadata withMessage(Metadata trailers, String message) {
        var changed = new Metadata();
        var detail = trailers.get(DETAIL);
        if (detail != null) {
            changed.put(DETAIL, detail.toBuilder().setMessage(message).build());
        }
        return changed;
    }

    /// Whether this error message means that the client's token is no longer valid.
    public static boolean isLoginExpired(String message) {
        return message.endsWith(EtcdFailure.INVALID_TOKEN)
                || message.endsWith(EtcdFailure.OLD_TOKEN);
    }

    private static String describe(Status status, Endpoint endpoint, String message) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "%s: timed out".formatted(endpoint);
        }
        if (isResponseTooLarge(status)) {
            return ("%s: the response is larger than Limits.responseBytesMax:"
                            + " request fewer keys")
                    .formatted(endpoint);
        }
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            return "%s: call not implemented: is that the client port?".formatted(endpoint);
        }
        var cause = status.getCause();
        if (cause instanceof UnknownHostException) {
            return "%s: unknown host".formatted(endpoint);
        }
        if (cause instanceof ConnectException && ("" + cause.getMessage()).contains("refused")) {
            return "%s: connection refused".formatted(endpoint);
        }
        if (cause == null) {
            return message;
        }
        if (("" + cause.getMessage()).startsWith(NO_HTTP_2)) {
            return "%s: no HTTP/2 response in plaintext: does it require TLS?".formatted(endpoint);
        }
        return TlsFailures.explain(cause)
                .map(why -> "%s: %s".formatted(endpoint, why))
                .orElseGet(() -> "%s (%s)".formatted(message, cause.getMessage()));
    }

    private static FailureReason reason(ErrorDetail detail, Status status) {
        return switch (detail.getReason()) {
            case REASON_INVALID ->
                    switch (status.getCode()) {
                        case NOT_FOUND -> FailureReason.UNKNOWN_MEMBER;
                        case OUT_OF_RANGE -> reason(status);
                        default -> FailureReason.INVALID;
                    };
            case REASON_NOT_FOUND -> FailureReason.NOT_FOUND;
            case REASON_NO_LEADER, REASON_LEADER_CHANGED, REASON_LEADER_LOST ->
                    FailureReason.NO_LEADER;
            case REASON_NOT_LEADER -> FailureReason.NOT_LEADER;
            case REASON_NOT_A_MEMBER -> FailureReason.NOT_A_MEMBER;
            case REASON_OVERLOADED -> FailureReason.OVERLOADED;
            case REASON_DISK_FULL -> FailureReason.DISK_FULL;
            case REASON_STORE_FULL -> FailureReason.STORE_FULL;
            case REASON_TOO_LARGE -> FailureReason.TOO_LARGE;
            case REASON_TIMED_OUT -> FailureReason.TIMED_OUT;
            case REASON_STOPPED -> FailureReason.STOPPED;
            case REASON_SESSION_LOST -> FailureReason.SESSION_LOST;
            case REASON_CHANGE_REJECTED -> FailureReason.CHANGE_REJECTED;
            case REASON_ALREADY_INITIALIZED -> FailureReason.ALREADY_INITIALIZED;
            case REASON_UNSPECIFIED, UNRECOGNIZED -> {
                // As in etcd, a missing token has the status code of an invalid argument.
                var known = EtcdFailure.of(status);
                yield known == null ? reason(status) : known.reason();
            }
        };
    }

    private static FailureReason reason(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, CANCELLED -> FailureReason.UNREACHABLE;
            case DEADLINE_EXCEEDED -> FailureReason.TIMED_OUT;
            case RESOURCE_EXHAUSTED ->
                    isResponseTooLarge(status) ? FailureReason.TOO_LARGE : FailureReason.OVERLOADED;
            case INVALID_ARGUMENT ->
                    isRequestTooLarge(status) ? FailureReason.TOO_LARGE : FailureReason.INVALID;
            case OUT_OF_RANGE ->
                    requireNonNullElse(status.getDescription(), "").contains("compacted")
                            ? FailureReason.COMPACTED
                            : FailureReason.INVALID;
            case FAILED_PRECONDITION -> FailureReason.INVALID;
            case UNAUTHENTICATED -> FailureReason.UNAUTHENTICATED;
            case PERMISSION_DENIED -> FailureReason.PERMISSION_DENIED;
            case NOT_FOUND -> FailureReason.NOT_FOUND;
            case UNIMPLEMENTED -> FailureReason.UNSUPPORTED;
            case UNKNOWN ->
                    wasConnectionLost(status) ? FailureReason.UNREACHABLE : FailureReason.INTERNAL;
            default -> FailureReason.INTERNAL;
        };
    }

    /// The client's own gRPC rejects oversized responses. All other exhausted resources are
    /// transient.
    private static boolean isResponseTooLarge(Status status) {
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && requireNonNullElse(status.getDescription(), "").contains("exceeds maximum size");
    }

    /// A member rejects an oversized message without an [ErrorDetail].
    private static boolean isRequestTooLarge(Status status) {
        return requireNonNullElse(status.getDescription(), "").startsWith("request is too large");
    }

    /// gRPC reports an unspecific status if a connection ends just when a call begins.
    private static boolean wasConnectionLost(Status status) {
        return status.getCause() instanceof IOException;
    }

    /// Without a response from the member, only a failure to connect proves that nothing was
    /// applied.
    private static boolean mayHaveBeenApplied(Status status) {
        return switch (status.getCode()) {
            case INVALID_ARGUMENT, UNIMPLEMENTED, UNAUTHENTICATED, PERMISSION_DENIED -> false;
            default -> !wasNeverSent(status.getCause());
        };
    }

    private static boolean wasNeverSent(@Nullable Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof UnknownHostException
                || (cause != null && TlsFailures.isHandshakeFailure(cause));
    }

    private static CallFailure.@Nullable Leader leader(ErrorDetail detail) {
        var leader = detail.getLeader();
        return detail.hasLeader()
                ? new CallFailure.Leader(leader.getId(), leader.getClientAddress())
                : null;
    }
}
