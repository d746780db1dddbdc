package io.balsa.simulator.workload.users;

import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.Requirement;
import io.balsa.simulator.property.access.Rights;
import io.balsa.simulator.workload.UnaryCall;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.function.Consumer;

/// A request that a client may or may not be permitted to make.
record Attempt<Q, A>(MethodDescriptor<Q, A> method, Q request) {

    boolean isPermitted(Rights rights, Ledger ledger) {
        return Requirement.of(method.getFullMethodName(), request, ledger).permits().test(rights);
    }

    /// Makes the request, and reads all responses until the timeout.
    ///
    /// @param token null for an anonymous call
    void send(
            SimulatedApiClient client,
            String address,
            @Nullable String token,
            Consumer<Status> onEnd) {
        var options =
                CallOptions.DEFAULT.withDeadline(client.deadlineAfter(UnaryCall.TIMEOUT_NANOS));
        start(client.channel(address).newCall(method, options), token, onEnd).halfClose();
    }

    /// Opens a stream without a timeout.
    ///
    /// @return repeats the request if the stream takes more than one and is still open
    Runnable open(SimulatedApiClient client, String address, @Nullable String token) {
        var end = new ArrayList<Status>();
        var call =
                start(
                        client.channel(address).newCall(method, CallOptions.DEFAULT),
                        token,
                        end::add);
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        return () -> {
            if (end.isEmpty() && !method.getType().clientSendsOneMessage()) {
                call.sendMessage(request);
            }
        };
    }

    private ClientCall<Q, A> start(
            ClientCall<Q, A> call, @Nullable String token, Consumer<Status> onEnd) {
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        onEnd.accept(status);
                    }
                },
                SimulatedApiClient.headers(token));
        call.request(Integer.MAX_VALUE);
        call.sendMessage(request);
        return call;
    }
}
