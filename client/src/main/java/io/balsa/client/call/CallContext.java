package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The state shared by all calls of a client.
///
/// @param calls limits the calls in flight
/// @param isEtcd whether the server has reported that it lacks Balsa's own services
/// @param leaderTasks the running tasks of leaders, by the id of their lease
public record CallContext(
        ClientOptions options,
        ClientRuntime runtime,
        ClientLog log,
        Connections connections,
        EndpointSelector endpointSelector,
        SlowMemberCheck slowMembers,
        CallQueue<Boolean> calls,
        AtomicBoolean isEtcd,
        Map<Long, CompletableFuture<Void>> leaderTasks,
        Map<Class<?>, Object> singles) {
    /// The client's only instance of `type`.
    public <T> T single(Class<T> type, Supplier<T> create) {
        return type.cast(singles.computeIfAbsent(type, unused -> create.get()));
    }

    /// The context of a new client.
    ///
    /// @param inProcess null to use sockets
    public static CallContext of(
            ClientOptions options, ClientRuntime runtime, @Nullable InProcessTransport inProcess) {
        var connections = new Connections(options, runtime, inProcess);
        var log = new ClientLog(runtime);
        var selector = new EndpointSelector(options.endpoints(), connections, runtime, log);
        var calls =
                new CallQueue<>(
                        CallQueue.atMost(options.inFlightCallsMax()),
                        runtime,
                        () -> unsent(connections, selector));
        return new CallContext(
                options,
                runtime,
                log,
                connections,
                selector,
                new SlowMemberCheck(options, connections, selector, runtime),
                calls,
                new AtomicBoolean(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>());
    }

    /// The failure of a call that has waited for other calls until it timed out. What holds them up
    /// is its cause too.
    CallFailure unsent() {
        return unsent(connections, endpointSelector);
    }

    private static CallFailure unsent(Connections connections, EndpointSelector selector) {
        if (connections.isClosed()) {
            return new CallFailure(FailureReason.CLOSED, "the client was closed", false);
        }
        var cause = selector.lastFailure();
        return cause == null
                ? new CallFailure(
                        FailureReason.TIMED_OUT,
                        "timed out behind earlier calls; the request was not sent",
                        false)
                : FailureCauses.timedOut(cause, false);
    }

    /// Sends a request, and retries it until it succeeds, fails permanently or times out.
    ///
    /// @param time the timeout, including all retries
    public <Q, A> CompletableFuture<A> call(CallRequest<Q, A> request, Duration time) {
        return calls.submit(
                time, (permit, left) -> new RetryingCall<>(request, this, left).start());
    }

    /// Calls Balsa's service, which has millisecond resolution, and falls back to etcd's if it is
    /// not implemented.
    public <A> CompletableFuture<A> inMillis(
            Supplier<CompletableFuture<A>> balsa, Supplier<CompletableFuture<A>> etcd) {
        if (isEtcd.get()) {
            return etcd.get();
        }
        return balsa.get()
                .exceptionallyCompose(thrown -> {
                    if (FailureCauses.isCall(thrown, FailureReason.UNSUPPORTED)) {
                        isEtcd.set(true);
                        return etcd.get();
                    }
                    return CompletableFuture.failedFuture(thrown);
                });
    }
}
