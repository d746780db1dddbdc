package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.KeptLease;
import io.balsa.client.LeaseState;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// One hold of a lock, a semaphore permit or leadership. Thread-safe: it belongs to no thread.
///
/// Its [#state] is computed locally. By this process's own clock, it is lost before its lease can
/// expire. It is also lost as soon as the client sees that its key was deleted. But a paused
/// process may resume in the middle of an operation, and complete it before checking the state. So
/// the protected resource must check the [#fencingToken] itself.
public final class HeldLock implements Listenable<LeaseState>, AutoCloseable {
    private final Recipes recipes;
    private final List<Bytes> keys;
    private final long fencingToken;
    private final KeptLease lease;

    /// Set if the lock was lost while its lease was alive.
    private final AtomicReference<@Nullable Throwable> loss = new AtomicReference<>();

    private HeldLock(Recipes recipes, List<Bytes> keys, long fencingToken, KeptLease lease) {
        this.recipes = recipes;
        this.keys = keys;
        this.fencingToken = fencingToken;
        this.lease = lease;
    }

    /// @param revision one at which all keys were attached to the lease
    static HeldLock watching(
            Recipes recipes, List<Bytes> keys, long fencingToken, KeptLease lease, long revision) {
        var held = new HeldLock(recipes, keys, fencingToken, lease);
        keys.forEach(key -> new KeyGuard(recipes, lease, key, held::lose).watchAfter(revision));
        return held;
    }

    /// Does not revoke the lease: the keys of other locks stay until the holder has stopped.
    private void lose(Throwable why) {
        if (state() != LeaseState.LOST && loss.compareAndSet(null, why)) {
            lease.stop();
            recipes.runtime().log(Level.WARNING, "lock lost: " + why.getMessage());
        }
    }

    /// A token higher than that of every previous holder. Send it with every request to the
    /// protected resource, which must reject tokens lower than the highest it has seen.
    ///
    /// Concurrent holders of permits or of a read lock have different tokens.
    public long fencingToken() {
        return fencingToken;
    }

    /// A condition that holds as long as this process holds the lock. Guard a
    /// [io.balsa.client.Transaction] with it, and the cluster itself rejects a former holder.
    public Condition stillHeld() {
        return Condition.all(keys.stream().map(key -> KeyGuard.attachment(key, lease)).toList());
    }

    /// The key that exists for as long as this process holds the lock. Of several locks, that of
    /// the first in name order.
    public Bytes key() {
        return keys.get(0);
    }

    long leaseId() {
        return lease.id();
    }

    /// Whether the lock is still held. It is [LeaseState#LOST] after a release too.
    public LeaseState state() {
        return lease.state();
    }

    /// The TTL of the lock's lease: how long others wait if this process dies.
    public Duration ttl() {
        return lease.ttl();
    }

    /// Reports the [#state].
    @Override
    public Subscription onChange(Consumer<? super LeaseState> listener, Executor executor) {
        return lease.onChange(listener, executor);
    }

    /// Completes when the lock is released, and fails with a [CallFailure] when it is lost.
    public CompletableFuture<Void> end() {
        return lease.end()
                .thenRun(() -> {
                    var why = loss.get();
                    if (why != null) {
                        throw new CompletionException(why);
                    }
                });
    }

    /// Releases the lock. If no member is reachable, it is released when its lease expires. Closing
    /// it again has no effect.
    @Override
    public void close() {
        var wasHeld = state() != LeaseState.LOST;
        var released = release();
        if (wasHeld) {
            try {
                Results.ignore(BlockingCalls.change(released));
            } catch (CallFailure ignored) {
                // It is no longer renewed, so it will expire.
            }
        }
    }

    /// Releases the lock without blocking.
    ///
    /// @return completes when others can acquire it; fails if they must wait for the lease to
    ///   expire
    public CompletableFuture<Void> release() {
        return recipes.revoke(lease);
    }
}
