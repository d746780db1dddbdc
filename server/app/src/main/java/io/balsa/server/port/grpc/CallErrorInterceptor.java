package io.balsa.server.port.grpc;

import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.base.text.RateLimitedLog;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;

/// Completes gRPC calls that fail outside their service: malformed messages with
/// `INVALID_ARGUMENT`, bugs with `INTERNAL`. gRPC itself would return `UNKNOWN` and log a stack
/// trace for each.
public final class CallErrorInterceptor implements ServerInterceptor {
    /// The status of a call that fails because of a bug.
    public static final Status BUG =
            Status.INTERNAL.withDescription("internal error, see the log of this member");

    private static final RateLimitedLog UNEXPECTED =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(CallErrorInterceptor.class));

    /// Wraps a service. Its messages are decoded inside the wrapper, so that malformed ones are
    /// caught here.
    public static ServerServiceDefinition around(BindableService service) {
        var ofBytes = ServerInterceptors.useMarshalledMessages(service.bindService(), new Bytes());
        return ServerInterceptors.intercept(ofBytes, new CallErrorInterceptor());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new Guarding<>(call, next.startCall(call, headers));
    }

    /// The status of a call whose service has thrown.
    static Status status(String method, RuntimeException failure) {
        if (failure instanceof StatusRuntimeException known) {
            return known.getCause() instanceof InvalidProtocolBufferException broken
                    ? malformed(method, broken)
                    : known.getStatus();
        }
        UNEXPECTED.unexpected("could not handle " + method, failure);
        return BUG;
    }

    /// The error for a message that cannot be decoded.
    public static Status malformed(String method, IOException broken) {
        return Status.INVALID_ARGUMENT.withDescription(
                "malformed request for %s: %s".formatted(method, broken.getMessage()));
    }

    private static final class Guarding<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private boolean isClosed;

        Guarding(ServerCall<Q, ?> call, ServerCall.Listener<Q> listener) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            guard(() -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            guard(super::onHalfClose);
        }

        @Override
        public void onReady() {
            guard(super::onReady);
        }

        private void guard(Runnable event) {
            if (isClosed) {
                return;
            }
            try {
                event.run();
            } catch (RuntimeException failure) {
                isClosed = true;
                var method = call.getMethodDescriptor().getFullMethodName();
                call.close(status(method, failure), new Metadata());
            }
        }
    }

    /// Forwards messages as bytes, without copying.
    private static final class Bytes implements Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream message) {
            return message;
        }

        @Override
        public InputStream parse(InputStream message) {
            return message;
        }
    }
}
