package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.InProcessTransport;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The state shared by all calls of a client.
///
/// @param permits limits the calls in flight
/// @param isEtcd whether the server has reported that it lacks Balsa's own services
public record CallContext(
        ClientOptions options,
        ClientRuntime runtime,
        ClientLog log,
        Connections connections,
        EndpointSelector endpointSelector,
        Semaphore permits,
        AtomicBoolean isEtcd) {
    /// @param inProcess null to use sockets
    public static CallContext of(
            ClientOptions options, ClientRuntime runtime, @Nullable InProcessTransport inProcess) {
        var connections = new Connections(options, runtime, inProcess);
        var log = new ClientLog(runtime);
        return new CallContext(
                options,
                runtime,
                log,
                connections,
                new EndpointSelector(options.endpoints(), connections, runtime, log),
                new Semaphore(options.limits().inFlightCallsMax()),
                new AtomicBoolean());
    }

    /// Sends a request, and retries it until it succeeds, fails permanently or times out.
    ///
    /// @param time the timeout, including all retries
    public <Q, A> CompletableFuture<A> call(CallRequest<Q, A> request, Duration time) {
        if (!permits.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new CallFailure(
                            FailureReason.OVERLOADED,
                            ("too many calls in flight (client limit: %d): wait for some to"
                                            + " complete")
                                    .formatted(options.limits().inFlightCallsMax()),
                            false));
        }
        return new RetryingCall<>(request, this, time)
                .start()
                .whenComplete((response, failure) -> permits.release());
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
