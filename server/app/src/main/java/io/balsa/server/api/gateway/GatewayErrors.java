package io.balsa.server.api.gateway;

import io.balsa.server.api.binding.Json;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;

import java.nio.ByteBuffer;

/// Errors of gRPC as HTTP responses. The statuses and the names of the fields are those of etcd,
/// unless a [RequestFailure] is the cause, which only Balsa's own methods pass on.
final class GatewayErrors {
    private GatewayErrors() {}

    /// The response of a call that has failed. Clients read `error`, `message` or `code`.
    static HttpResponse response(Status failure) {
        var message = message(failure);
        return Json.response(
                httpStatus(failure),
                body -> {
                    body.put("error", message)
                            .put("message", message)
                            .put("code", failure.getCode().value());
                    if (failure.getCause() instanceof RequestFailure own) {
                        body.put("reason", own.reason().name())
                                .put("may_have_happened", own.mayHaveBeenApplied());
                    }
                });
    }

    /// The error of a call whose JSON could not be read or written in time.
    static Status dropped(RequestFailure failure) {
        return Status.UNAVAILABLE.withDescription(failure.getMessage());
    }

    /// The same for a call that has succeeded, and must not seem to have been turned away.
    static HttpResponse afterSuccess() {
        var text = Reason.ETCD_PREFIX + Reason.TIMED_OUT.etcdText();
        var cause = RequestFailure.afterWrite(RequestFailure.dropped(Reason.TIMED_OUT, text));
        return response(Status.UNAVAILABLE.withDescription(text).withCause(cause));
    }

    /// The last line of a stream that has failed.
    static ByteBuffer inStream(Status failure) {
        var code = failure.getCode().value();
        return Json.response(
                        httpStatus(failure),
                        body ->
                                body.putObject("error")
                                        .put("grpc_code", code)
                                        .put("http_code", httpStatus(failure))
                                        .put("code", code)
                                        .put("message", message(failure)))
                .body();
    }

    private static String message(Status failure) {
        var description = failure.getDescription();
        return description == null ? failure.getCode().name() : description;
    }

    private static int httpStatus(Status failure) {
        if (failure.getCause() instanceof RequestFailure own) {
            return own.reason().httpStatus();
        }
        return switch (failure.getCode()) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case CANCELLED -> 408;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
        };
    }
}
