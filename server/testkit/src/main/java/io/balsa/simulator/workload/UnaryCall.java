package io.balsa.simulator.workload;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

/// One attempt of a unary gRPC call.
public record UnaryCall(
        SimulatedApiClient client, String address, Metadata headers, long timeoutNanos) {
    /// Longer than an election, and shorter than a member's own timeout.
    public static final long TIMEOUT_NANOS = SECONDS.toNanos(1);

    /// Receives the end of a call, in the client's process.
    @FunctionalInterface
    public interface Outcome<A> {
        /// The call has ended.
        ///
        /// @param response null unless the status is OK
        void onEnd(@Nullable A response, Status status);
    }

    public <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Outcome<A> outcome) {
        var options = CallOptions.DEFAULT.withDeadline(client.deadlineAfter(timeoutNanos));
        var call = client.channel(address).newCall(method, options);
        call.start(
                new ClientCall.Listener<>() {
                    private @Nullable A response;

                    @Override
                    public void onMessage(A message) {
                        response = message;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.onEnd(status.isOk() ? response : null, status);
                    }
                },
                headers);
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
    }
}
