package io.balsa.simulator.workload.lease;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import java.util.function.Consumer;

/// A call as `root` to any member that has no deadline: a stream, or a request that may wait.
public final class OpenCall<Q, A> {
    private final ClientCall<Q, A> call;
    private boolean isOpen = true;

    /// Starts the call. Nothing is reported after [#cancel].
    public OpenCall(
            WorkloadContext context,
            SimulatedApiClient client,
            MethodDescriptor<Q, A> method,
            Consumer<A> onResponse,
            Consumer<Status> onFailure) {
        call = client.channel(context.anyAddress()).newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(A response) {
                        if (isOpen) {
                            onResponse.accept(response);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        var isFailure = isOpen && !status.isOk();
                        isOpen = false;
                        if (isFailure) {
                            onFailure.accept(status);
                        }
                    }
                },
                context.asRoot());
        call.request(Integer.MAX_VALUE);
    }

    /// Sends one of many requests.
    public void send(Q request) {
        call.sendMessage(request);
    }

    /// Sends the only request.
    public void sendOnly(Q request) {
        call.sendMessage(request);
        call.halfClose();
    }

    public boolean isOpen() {
        return isOpen;
    }

    /// Does nothing if the call has ended.
    public void cancel() {
        if (isOpen) {
            isOpen = false;
            call.cancel(null, null);
        }
    }
}
