package io.balsa.simulator.cluster;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A proxy between a Java client and the members. Unlike a TCP connection, it can hold back single
/// requests while later ones pass.
public final class RequestProxy implements ClientInterceptor {
    private final SimulatedApiClient process;
    private final Set<MethodDescriptor<?, ?>> heldMethods = new HashSet<>();
    private final Set<MethodDescriptor<?, ?>> unknownMethods = new HashSet<>();

    /// The requests of each call.
    private final List<List<?>> held = new ArrayList<>();

    public RequestProxy(SimulatedApiClient process) {
        this.process = process;
    }

    /// A Java client whose calls pass this proxy.
    public BalsaClient client(ClientOptions options) {
        return process.javaClient(options, List.of(this));
    }

    /// Keeps the requests of a method from the members, until [#pass].
    public void hold(MethodDescriptor<?, ?> method) {
        heldMethods.add(method);
    }

    /// Forwards future requests of a method again.
    public void pass(MethodDescriptor<?, ?> method) {
        heldMethods.remove(method);
    }

    /// Lets calls of a method fail with `UNIMPLEMENTED`.
    public void hide(MethodDescriptor<?, ?> method) {
        unknownMethods.add(method);
    }

    /// The requests of a type that were held back, oldest first. One is forgotten if its call fails
    /// before the client gives up, as when its connection or its login is refused: the client may
    /// then know that it was never sent.
    public <Q> List<Q> held(Class<Q> type) {
        return held.stream()
                .flatMap(List::stream)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (unknownMethods.contains(method)) {
            return next.newCall(method.toBuilder().setFullMethodName("no/Such").build(), options);
        }
        if (!heldMethods.contains(method)) {
            return next.newCall(method, options);
        }
        var requests = new ArrayList<Q>();
        held.add(requests);
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (status.getCode() != Status.Code.DEADLINE_EXCEEDED
                                        && status.getCode() != Status.Code.CANCELLED) {
                                    requests.clear();
                                }
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }

            @Override
            public void sendMessage(Q request) {
                requests.add(request);
            }

            @Override
            public void halfClose() {}
        };
    }
}
