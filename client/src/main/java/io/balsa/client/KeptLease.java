package io.balsa.client;

import static java.util.Objects.requireNonNull;

import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// A lease that the client renews every third of its TTL, until it is closed or lost. Thread-safe.
///
/// Its state is computed locally. The client measures the TTL from when it sent the last
/// acknowledged renewal, and the cluster from a later instant, so the holder considers the lease
/// lost before the cluster expires it. This assumes that the monotonic clock keeps running, which
/// it does not while the machine is suspended.
public final class KeptLease implements Listenable<LeaseState>, AutoCloseable {
    private final long id;
    private final Duration grantedTtl;
    private final AsyncLeases leases;
    private final ClientRuntime runtime;
    private final Listeners<LeaseState> listeners;
    private final Subscription ownListener;
    private final CompletableFuture<KeptLease> begin = new CompletableFuture<>();

    /// Completed on the control thread, so users never see it: see [#end].
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /// Not guarded by a lock: the control thread would wait behind a virtual thread that has polled
    /// the state, and then found no carrier.
    private final AtomicReference<Period> period;

    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final AtomicReference<LeaseState> signalled = new AtomicReference<>(LeaseState.HELD);

    /// The time since the last renewal.
    ///
    /// @param isOver set by the first thread that sees the loss, so that no late renewal undoes it
    private record Period(long renewedAt, long ttlNanos, boolean hasBegun, boolean isOver) {
        /// Two renewals were due by then.
        long doubtAge() {
            return ttlNanos / 3 * 2;
        }

        /// The last tenth is a margin for clock drift, and for the holder to stop.
        long lostAge() {
            return ttlNanos / 10 * 9;
        }

        Period at(long now) {
            return isOver || now - renewedAt < lostAge()
                    ? this
                    : new Period(renewedAt, ttlNanos, hasBegun, true);
        }

        /// Responses from two members may be reordered.
        Period renewed(long sentAt, Duration ttl) {
            return isOver || (hasBegun && sentAt - renewedAt <= 0)
                    ? this
                    : new Period(sentAt, ttl.toNanos(), true, false);
        }
    }

    /// @param timeout the timeout of the first renewal
    KeptLease(
            long id,
            Duration grantedTtl,
            AsyncLeases leases,
            Duration timeout,
            Consumer<LeaseState> listener) {
        this.id = id;
        this.grantedTtl = grantedTtl;
        this.leases = leases;
        this.runtime = leases.runtime();
        this.period =
                new AtomicReference<>(
                        new Period(runtime.nanoTime(), timeout.toNanos(), false, false));
        this.listeners = new Listeners<>(runtime, this::state);
        this.ownListener = listeners.onChangeFrom(LeaseState.HELD, listener);
    }

    /// The lease id, for attaching keys.
    public long id() {
        return id;
    }

    /// The granted time to live.
    public Duration ttl() {
        return grantedTtl;
    }

    /// The current state, by the local clock.
    public LeaseState state() {
        var now = runtime.nanoTime();
        var current = period.updateAndGet(last -> last.at(now));
        if (hasEnded() || current.isOver) {
            return LeaseState.LOST;
        }
        return now - current.renewedAt >= current.doubtAge()
                ? LeaseState.IN_DOUBT
                : LeaseState.HELD;
    }

    /// Completes normally when the lease is closed, and with a [CallFailure] when it is lost. The
    /// reason is [FailureReason#NOT_FOUND] if the lease expired or was revoked, and
    /// [FailureReason#TIMED_OUT] if it could not be renewed in time.
    ///
    /// Each call returns a future of its own, whose callbacks wait for no other user code.
    public CompletableFuture<Void> end() {
        if (end.isDone()) {
            return end.copy();
        }
        var own = new CompletableFuture<Void>();
        Results.ignore(
                end.whenComplete((nothing, loss) -> runtime.start(() -> complete(own, loss))));
        return own;
    }

    private static void complete(CompletableFuture<Void> end, @Nullable Throwable loss) {
        if (loss == null) {
            end.complete(null);
        } else {
            end.completeExceptionally(new CompletionException(loss));
        }
    }

    /// Reports the [#state], which is [LeaseState#LOST] after closing too.
    @Override
    public Subscription onChange(Consumer<? super LeaseState> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    /// Stops renewing the lease without revoking it. It expires unless another client renews it.
    public void stop() {
        if (markEnded()) {
            ownListener.close();
            notifyListener();
            end.complete(null);
        }
    }

    /// Returns false if it had ended before.
    private boolean markEnded() {
        return !hasEnded.getAndSet(true);
    }

    /// Revokes the lease, which deletes its keys. If that call times out, the lease is left to
    /// expire.
    @Override
    public void close() {
        var wasHeld = state() != LeaseState.LOST;
        stop();
        if (wasHeld) {
            try {
                Results.ignore(BlockingCalls.change(leases.revoke(id)));
            } catch (CallFailure ignored) {
                // It is no longer renewed, so it will expire.
            }
        }
    }

    /// Completes with the first renewal, or fails if there is none.
    CompletableFuture<KeptLease> begin() {
        return begin;
    }

    /// Whether it is closed, or lost with a known reason.
    boolean hasEnded() {
        return hasEnded.get();
    }

    private Period period() {
        return requireNonNull(period.get());
    }

    long ttlNanos() {
        return period().ttlNanos;
    }

    /// The time until the next renewal is due; not positive if it is due now.
    long nanosUntilRenewal() {
        var current = period();
        return current.hasBegun ? current.renewedAt + current.ttlNanos / 3 - runtime.nanoTime() : 0;
    }

    /// The time until the state changes if there is no renewal.
    long nanosUntilChange() {
        var current = period();
        var age = runtime.nanoTime() - current.renewedAt;
        return (age < current.doubtAge() ? current.doubtAge() : current.lostAge()) - age;
    }

    /// Records a successful renewal. Does nothing if the lease is already lost.
    ///
    /// @param sentAt when the renewal was sent, by the client's clock
    void renewed(long sentAt) {
        if (state() == LeaseState.LOST) {
            return;
        }
        var before = period.getAndUpdate(last -> last.renewed(sentAt, grantedTtl));
        if (!before.hasBegun && !before.isOver) {
            runtime.start(() -> begin.complete(this));
        }
        if (before.hasBegun && runtime.nanoTime() - before.renewedAt >= before.doubtAge()) {
            listeners.signal(); // One may have seen the doubt before the timer did.
        }
        notifyListener();
    }

    /// Marks the lease as lost, unless it has already ended.
    void lose(CallFailure why) {
        if (markEnded()) {
            notifyListener();
            runtime.control(() -> end.completeExceptionally(why));
            runtime.start(() -> begin.completeExceptionally(why));
        }
    }

    /// Signals the listeners if the state has changed.
    void notifyListener() {
        var now = state();
        if (period().hasBegun && signalled.getAndSet(now) != now) {
            listeners.signal();
        }
    }
}
