package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Starts calls as a limit permits. The others wait in FIFO order, within their timeouts.
/// Thread-safe.
///
/// @param <P> the permit that a call holds until it completes
public final class CallQueue<P> {
    /// Bounds the memory of asynchronous callers that never wait for a response.
    static final int WAITING_MAX = 100_000;

    private final Limit<P> limit;
    private final ClientRuntime runtime;
    private final Supplier<CallFailure> timedOut;

    /// Guarded by this.
    @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
    private final Set<CompletableFuture<P>> waiting = new LinkedHashSet<>();

    /// Called under the queue's monitor.
    interface Limit<P> {
        /// Null if the limit is reached.
        @Nullable P tryAcquire();

        void release(P permit);
    }

    /// @param timedOut the failure of a call that has waited too long
    CallQueue(Limit<P> limit, ClientRuntime runtime, Supplier<CallFailure> timedOut) {
        this.limit = limit;
        this.runtime = runtime;
        this.timedOut = timedOut;
    }

    /// A limit on the number of calls in flight.
    static Limit<Boolean> atMost(int calls) {
        return new Limit<>() {
            private int inFlight;

            @Override
            public @Nullable Boolean tryAcquire() {
                if (inFlight == calls) {
                    return null;
                }
                inFlight++;
                return true;
            }

            @Override
            public void release(Boolean permit) {
                inFlight--;
            }
        };
    }

    /// Starts a call when it is its turn.
    ///
    /// @param call receives its permit, and what is left of its timeout
    <A> CompletableFuture<A> submit(
            Duration time, BiFunction<P, Duration, CompletableFuture<A>> call) {
        return runtime.enter(() -> admit(time, call));
    }

    private <A> CompletableFuture<A> admit(
            Duration time, BiFunction<P, Duration, CompletableFuture<A>> call) {
        P permit;
        synchronized (this) {
            permit = waiting.isEmpty() ? limit.tryAcquire() : null;
            if (permit == null) {
                return enqueue(time, call);
            }
        }
        return start(permit, time, call);
    }

    private <A> CompletableFuture<A> start(
            P permit, Duration time, BiFunction<P, Duration, CompletableFuture<A>> call) {
        return call.apply(permit, time).whenComplete((response, failure) -> release(permit));
    }

    private <A> CompletableFuture<A> enqueue(
            Duration time, BiFunction<P, Duration, CompletableFuture<A>> call) {
        if (waiting.size() == WAITING_MAX) {
            return CompletableFuture.failedFuture(
                    new CallFailure(
                            FailureReason.OVERLOADED,
                            "%d calls are waiting to be sent: wait for some to complete"
                                    .formatted(WAITING_MAX),
                            false));
        }
        var since = runtime.nanoTime();
        var turn = new CompletableFuture<P>();
        waiting.add(turn);
        runtime.controlAfter(time.toNanos(), () -> expire(turn));
        return turn.thenCompose(
                permit -> start(permit, time.minusNanos(runtime.nanoTime() - since), call));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Turns are compared by identity.
    private synchronized void expire(CompletableFuture<P> turn) {
        if (waiting.remove(turn)) {
            runtime.start(() -> turn.completeExceptionally(timedOut.get()));
        }
    }

    /// The next calls start on other threads: if they fail at once, they would overflow this stack.
    private synchronized void release(P released) {
        limit.release(released);
        while (!waiting.isEmpty()) {
            var permit = limit.tryAcquire();
            if (permit == null) {
                return;
            }
            var turns = waiting.iterator();
            var turn = turns.next();
            turns.remove();
            runtime.start(() -> turn.complete(permit));
        }
    }
}
