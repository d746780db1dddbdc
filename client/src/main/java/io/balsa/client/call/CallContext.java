package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Shared by all calls of a client.
///
/// @param room limits the calls in progress
/// @param isOfEtcd have members answered that they have none of Balsa's own services?
public record CallContext(
        ClientOptions options,
        ClientRuntime runtime,
        ClientLog log,
        Connections connections,
        EndpointSelector endpointSelector,
        Semaphore room,
        AtomicBoolean isOfEtcd) {
    public static CallContext of(ClientOptions options, ClientRuntime runtime) {
        var connections = new Connections(options, runtime);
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

    /// Sends a request until a member answers it, or the time is up.
    ///
    /// @param time the time for all attempts together
    public <Q, A> CompletableFuture<A> call(CallRequest<Q, A> request, Duration time) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new CallFailure(
                            FailureReason.OVERLOADED,
                            ("%d calls are in progress, the most that this client allows: wait "
                                            + "for some")
                                    .formatted(options.limits().inFlightCallsMax()),
                            false));
        }
        return new RetryingCall<>(request, this, time)
                .start()
                .whenComplete((answer, failure) -> room.release());
    }

    /// Asks a service of Balsa, which counts in milliseconds, or where there is none that of etcd.
    public <A> CompletableFuture<A> inMillis(
            Supplier<CompletableFuture<A>> balsa, Supplier<CompletableFuture<A>> etcd) {
        if (isOfEtcd.get()) {
            return etcd.get();
        }
        return balsa.get()
                .exceptionallyCompose(thrown -> {
                    if (FailureCauses.isCall(thrown, FailureReason.UNSUPPORTED)) {
                        isOfEtcd.set(true);
                        return etcd.get();
                    }
                    return CompletableFuture.failedFuture(thrown);
                });
    }
}
