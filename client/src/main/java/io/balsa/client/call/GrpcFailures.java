package io.balsa.client.call;

import static java.util.Objects.requireNonNullElse;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.tls.TlsFailures;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.Reason;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns failed gRPC calls into [CallFailure]s.
public final class GrpcFailures {

    static final String INVALID_TOKEN = Reason.LOGIN_EXPIRED.etcdText();
    static final String NO_TOKEN = "user name is empty";
    private static final String OLD_TOKEN = "revision of auth store is old";

    /// The messages of etcd for which [Reason] has no row.
    private static final Map<String, Reason> OTHER_MESSAGES =
            Map.of(
                    "no leader yet",
                    Reason.NO_LEADER,
                    "requested lease not found",
                    Reason.NOT_FOUND,
                    OLD_TOKEN,
                    Reason.LOGIN_EXPIRED,
                    NO_TOKEN,
                    Reason.UNAUTHENTICATED,
                    "authentication failed, invalid user ID or password",
                    Reason.UNAUTHENTICATED);

    /// What gRPC says when a port does not speak HTTP/2.
    private static final String NO_HTTP_2 = "First received frame was not SETTINGS";

    /// What it says when a TLS port does not offer HTTP/2, as while a member waits for its cluster.
    private static final String NO_ALPN = "Failed ALPN negotiation";

    private GrpcFailures() {}

    /// Classifies a failed gRPC call.
    ///
    /// @param changes whether the request could have changed anything
    public static CallFailure of(Throwable thrown, Endpoint endpoint, boolean changes) {
        var status = Status.fromThrowable(thrown);
        var trailers = Status.trailersFromThrowable(thrown);
        var detail = trailers == null ? null : trailers.get(Reason.TRAILER);
        var description = requireNonNullElse(status.getDescription(), status.getCode().name());
        if (detail != null && !detail.getMessage().isEmpty()) {
            description = detail.getMessage();
        }
        var message = "%s: %s".formatted(endpoint, description);
        if (detail == null) {
            var known = ofEtcd(description);
            var isIndeterminate =
                    known.map(GrpcFailures::isIndeterminate).orElse(mayHaveBeenApplied(status));
            return new CallFailure(
                            known.map(GrpcFailures::reason).orElse(reason(status)),
                            describe(status, endpoint, message),
                            changes && isIndeterminate,
                            null,
                            thrown)
                    .at(endpoint);
        }
        return new CallFailure(
                        Reason.named(detail.getReason())
                                .map(GrpcFailures::reason)
                                .orElse(reason(status)),
                        message,
                        changes && detail.getMayHaveHappened(),
                        leader(detail),
                        thrown)
                .at(endpoint);
    }

    /// The reason of a failure without an [ErrorDetail], as from etcd. Its status codes alone are
    /// ambiguous.
    private static Optional<Reason> ofEtcd(String message) {
        if (message.startsWith(Reason.ETCD_PREFIX + Reason.TIMED_OUT.etcdText())) {
            return Optional.of(Reason.TIMED_OUT);
        }
        return Reason.ofEtcdMessage(message)
                .or(() ->
                        Optional.ofNullable(
                                OTHER_MESSAGES.get(message.replace(Reason.ETCD_PREFIX, ""))));
    }

    /// etcd finds that a write exceeds its quota only after it has applied it.
    private static boolean isIndeterminate(Reason ofEtcd) {
        return ofEtcd == Reason.TIMED_OUT
                || ofEtcd == Reason.STOPPED
                || ofEtcd == Reason.STORE_FULL;
    }

    /// The trailers of the same failure as an expired login. They still say whether the request may
    /// have been applied.
    static Metadata asExpiredLogin(Metadata trailers) {
        var changed = new Metadata();
        var detail = trailers.get(Reason.TRAILER);
        if (detail != null) {
            changed.put(
                    Reason.TRAILER,
                    detail.toBuilder()
                            .setReason(Reason.LOGIN_EXPIRED.name())
                            .clearMessage()
                            .build());
        }
        return changed;
    }

    /// Whether this error message means that the client's token is no longer valid.
    public static boolean isLoginExpired(String message) {
        return message.endsWith(INVALID_TOKEN) || message.endsWith(OLD_TOKEN);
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
        if (offersNoHttp2(status)) {
            return "%s: no gRPC yet: see its /health".formatted(endpoint);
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

    /// Applications do not need to tell all reasons apart.
    static FailureReason reason(Reason reason) {
        return switch (reason) {
            case LEADER_CHANGED, LEADER_LOST -> FailureReason.NO_LEADER;
            case ALREADY_BOOTSTRAPPED -> FailureReason.ALREADY_INITIALIZED;
            default ->
                    Stream.of(FailureReason.values())
                            .filter(own -> own.name().equals(reason.name()))
                            .findFirst()
                            .orElse(
                                    reason.isTransient()
                                            ? FailureReason.STOPPED
                                            : FailureReason.INVALID);
        };
    }

    private static FailureReason reason(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, CANCELLED -> FailureReason.UNREACHABLE;
            case DEADLINE_EXCEEDED -> FailureReason.TIMED_OUT;
            case RESOURCE_EXHAUSTED ->
                    isResponseTooLarge(status) ? FailureReason.TOO_LARGE : FailureReason.OVERLOADED;
            case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> FailureReason.INVALID;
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

    /// gRPC reports an unspecific status if a connection ends just when a call begins.
    private static boolean wasConnectionLost(Status status) {
        return status.getCause() instanceof IOException;
    }

    /// Without a response from the member, only a failure to connect proves that nothing was
    /// applied.
    private static boolean mayHaveBeenApplied(Status status) {
        return switch (status.getCode()) {
            case INVALID_ARGUMENT, UNIMPLEMENTED, UNAUTHENTICATED, PERMISSION_DENIED -> false;
            default -> !wasNeverSent(status.getCause()) && !offersNoHttp2(status);
        };
    }

    private static boolean offersNoHttp2(Status status) {
        return requireNonNullElse(status.getDescription(), "").startsWith(NO_ALPN);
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
