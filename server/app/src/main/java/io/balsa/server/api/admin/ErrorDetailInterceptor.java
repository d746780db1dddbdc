package io.balsa.server.api.admin;

import io.balsa.server.service.request.RequestFailure;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/// Adds the trailer with the [io.balsa.wire.v1.ErrorDetail] to the errors of etcd's services, whose
/// codes and messages are etcd's.
public final class ErrorDetailInterceptor implements ServerInterceptor {
    private final V1Errors errors;

    public ErrorDetailInterceptor(V1Errors errors) {
        this.errors = errors;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        if (status.getCause() instanceof RequestFailure failure) {
                            trailers.put(V1Errors.DETAIL, errors.detail(failure));
                        }
                        super.close(status, trailers);
                    }
                },
                headers);
    }
}
