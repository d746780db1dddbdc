package io.balsa.server;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientRuntime;
import io.balsa.simulator.cluster.SimulatedClient;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A proxy between a Java client and the members. Unlike a TCP connection, it can hold back single
/// requests while later ones pass.
final class FaultyProxy implements ClientRuntime, ClientInterceptor {
    private final SimulatedClient process;
    private final Set<MethodDescriptor<?, ?>> heldMethods = new HashSet<>();
    private final Set<MethodDescriptor<?, ?>> unknownMethods = new HashSet<>();
    private final List<Object> held = new ArrayList<>();

    FaultyProxy(SimulatedClient process) {
        this.process = process;
    }

    /// A Java client whose calls pass this proxy.
    BalsaClient client(ClientOptions options) {
        return BalsaClient.of(options, this);
    }

    /// Keeps the requests of a method from the members, until [#pass].
    void hold(MethodDescriptor<?, ?> method) {
        heldMethods.add(method);
    }

    /// Forwards future requests of a method again.
    void pass(MethodDescriptor<?, ?> method) {
        heldMethods.remove(method);
    }

    /// Lets calls of a method fail with `UNIMPLEMENTED`.
    void hide(MethodDescriptor<?, ?> method) {
        unknownMethods.add(method);
    }

    /// The requests of a type that were held back, oldest first.
    <Q> List<Q> held(Class<Q> type) {
        return held.stream().filter(type::isInstance).map(type::cast).toList();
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
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q request) {
                held.add(request);
            }

            @Override
            public void halfClose() {}
        };
    }

    @Override
    public Network network() {
        return (member, interceptors) -> {
            var all = new ArrayList<>(interceptors);
            all.addFirst(this);
            return process.network().connect(member, all);
        };
    }

    @Override
    public long nanoTime() {
        return process.nanoTime();
    }

    @Override
    public Deadline deadlineAfter(long nanos) {
        return process.deadlineAfter(nanos);
    }

    @Override
    public void start(Runnable task) {
        process.start(task);
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        process.startAfter(nanos, task);
    }

    @Override
    public RandomGenerator random() {
        return process.random();
    }

    @Override
    public void log(Level level, String line) {}
}
