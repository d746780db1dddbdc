package io.balsa.client.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.RejectedExecutionException;

/// Makes it safe to use a call after its client was closed, for example to close a watch or to
/// return from its listener. gRPC submits these steps to the event loop, which has terminated by
/// then.
final class ClosedClientInterceptor implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel member) {
        return new SimpleForwardingClientCall<Q, A>(member.newCall(method, options)) {
            @Override
            public void request(int count) {
                unlessClosed(() -> super.request(count));
            }

            @Override
            public void sendMessage(Q message) {
                unlessClosed(() -> super.sendMessage(message));
            }

            @Override
            public void halfClose() {
                unlessClosed(super::halfClose);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                unlessClosed(() -> super.cancel(message, cause));
            }
        };
    }

    private static void unlessClosed(Runnable step) {
        try {
            step.run();
        } catch (RejectedExecutionException closed) {
            // The call ended with its connection, and its listener is notified of that.
        }
    }
}
