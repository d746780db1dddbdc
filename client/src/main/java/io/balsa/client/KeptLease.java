package io.balsa.client;

import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A lease that the client renews every third of its TTL, until it is closed or lost. Thread-safe.
///
/// Its state is computed locally. The client measures the TTL from when it sent the last
/// acknowledged renewal, and the cluster from a later instant, so the holder considers the lease
/// lost before the cluster expires it. This assumes that the monotonic clock keeps running, which
/// it does not while the machine is suspended.
public final class KeptLease implements Listenable<LeaseState>, AutoCloseable {
    private final long id;
    private final AsyncLeases leases;
    private final ClientRuntime runtime;
    private final Listeners<LeaseState> listeners;
    private final Subscription ownListener;
    private final CompletableFuture<KeptLease> begin = new CompletableFuture<>();

    /// Completed on the control thread, so users never see it: see [#end].
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /// Not this object's monitor, which user code could hold while the control thread needs it.
    private final Object lock = new Object();

    // The fields below are guarded by the lock.
    private long renewedAt;
    private long ttlNanos;
    private boolean hasBegun;
    private boolean hasEnded;
    private LeaseState signalled = LeaseState.HELD;

    /// @param timeout the timeout of the first renewal
    KeptLease(long id, AsyncLeases leases, Duration timeout, Consumer<LeaseState> listener) {
        this.id = id;
        this.leases = leases;
        this.runtime = leases.runtime();
        this.renewedAt = runtime.nanoTime();
        this.ttlNanos = timeout.toNanos();
        this.listeners = new Listeners<>(runtime, this::state);
        this.ownListener = listeners.onChangeFrom(LeaseState.HELD, listener);
    }

    /// The lease id, for attaching keys.
    public long id() {
        return id;
    }

    /// The granted time to live.
    public Duration ttl() {
        synchronized (lock) {
            return Duration.ofNanos(ttlNanos);
        }
    }

    /// The current state, by the local clock.
    public LeaseState state() {
        synchronized (lock) {
            var age = runtime.nanoTime() - renewedAt;
            if (hasEnded || age >= lostAge()) {
                return LeaseState.LOST;
            }
            return age >= doubtAge() ? LeaseState.IN_DOUBT : LeaseState.HELD;
        }
    }

    /// Two renewals were due by then.
    private long doubtAge() {
        return ttlNanos / 3 * 2;
    }

    /// The last tenth is a margin for clock drift, and for the holder to stop.
    private long lostAge() {
        return ttlNanos / 10 * 9;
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
        synchronized (lock) {
            var isFirst = !hasEnded;
            hasEnded = true;
            return isFirst;
        }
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
        synchronized (lock) {
            return hasEnded;
        }
    }

    long ttlNanos() {
        synchronized (lock) {
            return ttlNanos;
        }
    }

    /// The time until the next renewal is due; not positive if it is due now.
    long nanosUntilRenewal() {
        synchronized (lock) {
            return hasBegun ? renewedAt + ttlNanos / 3 - runtime.nanoTime() : 0;
        }
    }

    /// The time until the state changes if there is no renewal.
    long nanosUntilChange() {
        synchronized (lock) {
            var age = runtime.nanoTime() - renewedAt;
            return (age < doubtAge() ? doubtAge() : lostAge()) - age;
        }
    }

    /// Records a successful renewal. Does nothing if the lease is already lost.
    ///
    /// @param sentAt when the renewal was sent, by the client's clock
    void renewed(long sentAt, Duration ttl) {
        synchronized (lock) {
            if (state() == LeaseState.LOST) {
                return;
            }
            if (!hasBegun
                    || sentAt - renewedAt > 0) { // Responses from two members may be reordered.
                renewedAt = sentAt;
                // etcd's service reports whole seconds, so keep the TTL that was granted.
                ttlNanos = hasBegun ? ttlNanos : ttl.toNanos();
            }
            if (!hasBegun) {
                hasBegun = true;
                runtime.start(() -> begin.complete(this));
            }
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
        synchronized (lock) {
            var now = state();
            if (hasBegun && now != signalled) {
                signalled = now;
                listeners.signal();
            }
        }
    }
}
