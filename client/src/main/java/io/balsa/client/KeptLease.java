package io.balsa.client;

import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A lease that the client renews every third of its TTL, until it is closed or lost. Thread-safe.
///
/// Its state is computed locally. The client measures the TTL from when it sent the last
/// acknowledged renewal, and the cluster from a later instant, so the holder considers the lease
/// lost before the cluster expires it. This assumes that the monotonic clock keeps running, which
/// it does not while the machine is suspended.
public final class KeptLease implements AutoCloseable {
    private final long id;
    private final AsyncLeases leases;
    private final ClientRuntime runtime;
    private final Consumer<LeaseState> listener;
    private final CompletableFuture<KeptLease> begin = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    // The fields below are guarded by this.
    private long renewedAt;
    private long ttlNanos;
    private boolean hasBegun;
    private boolean hasEnded;
    private @Nullable CallFailure loss;
    private LeaseState reported = LeaseState.HELD;
    private boolean isNotifying;

    /// @param timeout the timeout of the first renewal
    KeptLease(long id, AsyncLeases leases, Duration timeout, Consumer<LeaseState> listener) {
        this.id = id;
        this.leases = leases;
        this.runtime = leases.runtime();
        this.renewedAt = runtime.nanoTime();
        this.ttlNanos = timeout.toNanos();
        this.listener = listener;
    }

    /// The lease id, for attaching keys.
    public long id() {
        return id;
    }

    /// The granted time to live.
    public synchronized Duration ttl() {
        return Duration.ofNanos(ttlNanos);
    }

    /// The current state, by the local clock.
    public synchronized LeaseState state() {
        var age = runtime.nanoTime() - renewedAt;
        if (hasEnded || age >= lostAge()) {
            return LeaseState.LOST;
        }
        return age >= doubtAge() ? LeaseState.IN_DOUBT : LeaseState.HELD;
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
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /// Stops renewing the lease without revoking it. It expires unless another client renews it.
    public void stop() {
        synchronized (this) {
            hasEnded = true;
            reported = LeaseState.LOST;
        }
        end.complete(null);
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
    synchronized boolean hasEnded() {
        return hasEnded;
    }

    synchronized long ttlNanos() {
        return ttlNanos;
    }

    /// The time until the next renewal is due; not positive if it is due now.
    synchronized long nanosUntilRenewal() {
        return hasBegun ? renewedAt + ttlNanos / 3 - runtime.nanoTime() : 0;
    }

    /// The time until the state changes if there is no renewal.
    synchronized long nanosUntilChange() {
        var age = runtime.nanoTime() - renewedAt;
        return (age < doubtAge() ? doubtAge() : lostAge()) - age;
    }

    /// Records a successful renewal. Does nothing if the lease is already lost.
    ///
    /// @param sentAt when the renewal was sent, by the client's clock
    void renewed(long sentAt, Duration ttl) {
        synchronized (this) {
            if (state() == LeaseState.LOST) {
                return;
            }
            if (!hasBegun
                    || sentAt - renewedAt > 0) { // Responses from two members may be reordered.
                renewedAt = sentAt;
                // etcd's service reports whole seconds, so keep the TTL that was granted.
                ttlNanos = hasBegun ? ttlNanos : ttl.toNanos();
            }
            hasBegun = true;
        }
        runtime.start(() -> begin.complete(this));
        notifyListener();
    }

    /// Marks the lease as lost, unless it has already ended.
    void lose(CallFailure why) {
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            loss = why;
        }
        runtime.start(() -> begin.completeExceptionally(why));
        notifyListener();
    }

    /// Notifies the listener of a state change. A slow listener misses intermediate states, but
    /// never the latest.
    void notifyListener() {
        synchronized (this) {
            if (isNotifying || !hasBegun || (reported == state() && loss == null)) {
                return;
            }
            isNotifying = true;
        }
        runtime.start(this::deliverAll); // Listeners may block, but must not delay renewals.
    }

    private void deliverAll() {
        for (var next = nextUnreported(); next != null; next = nextUnreported()) {
            try {
                listener.accept(next);
            } catch (RuntimeException | Error failure) {
                end.completeExceptionally(failure);
                stop();
            }
        }
    }

    private @Nullable LeaseState nextUnreported() {
        CallFailure reason;
        synchronized (this) {
            var now = state();
            if (now != reported) {
                reported = now;
                return now;
            }
            isNotifying = false;
            reason = loss;
        }
        if (reason != null) {
            end.completeExceptionally(reason);
        }
        return null;
    }
}
