package io.balsa.client.recipes;

import io.balsa.client.AsyncLeases;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A lock, semaphore permit or leadership that this process holds. Thread-safe.
///
/// Its [#state] is computed locally: by this process's own clock, it is lost before others can
/// acquire it. But a paused process may resume in the middle of an operation, and complete it
/// before checking the state. So the protected resource must check the [#fencingToken] itself.
public final class HeldLock implements AutoCloseable {
    private final Bytes key;
    private final long fencingToken;
    private final KeptLease lease;
    private final AsyncLeases leases;
    private final StateListeners listeners;

    /// The reentrant hold count: see [DistributedLock#acquire].
    private int count = 1;

    HeldLock(
            Bytes key,
            long fencingToken,
            KeptLease lease,
            AsyncLeases leases,
            StateListeners listeners) {
        this.key = key;
        this.fencingToken = fencingToken;
        this.lease = lease;
        this.leases = leases;
        this.listeners = listeners;
    }

    /// A token higher than that of every previous holder. Send it with every request to the
    /// protected resource, which must reject tokens lower than the highest it has seen.
    ///
    /// Concurrent holders of permits or of a read lock have different tokens.
    public long fencingToken() {
        return fencingToken;
    }

    /// A condition that holds as long as this process holds the lock. Guard a
    /// [io.balsa.client.Transaction] with it, and the cluster itself checks the fencing token.
    public Condition stillHeld() {
        return Condition.compare(
                KeyRange.of(key),
                Condition.Attribute.CREATE_REVISION,
                Condition.Relation.EQUAL,
                fencingToken);
    }

    /// The key that exists for as long as this process holds the lock.
    public Bytes key() {
        return key;
    }

    /// Whether the lock is still held, by the local clock.
    public LeaseState state() {
        return lease.state();
    }

    /// The TTL of the lock's lease: how long others wait if this process dies.
    public Duration ttl() {
        return lease.ttl();
    }

    /// Calls a listener on every later state change. It may block: it then misses intermediate
    /// states, but never the latest.
    public void onChange(Consumer<LeaseState> listener) {
        listeners.add(listener);
    }

    /// Completes when the lock is released, and fails with a [io.balsa.client.CallFailure] when it
    /// is lost.
    public CompletableFuture<Void> end() {
        return lease.end();
    }

    /// Increments the hold count.
    ///
    /// @return false if the lock is no longer held
    synchronized boolean enterAgain() {
        if (count == 0 || state() == LeaseState.LOST) {
            return false;
        }
        count++;
        return true;
    }

    /// Releases the lock. If no member is reachable, it is released when its lease expires.
    @Override
    public void close() {
        synchronized (this) {
            if (count == 0 || --count > 0) {
                return;
            }
        }
        lease.close();
    }

    /// Releases the lock without blocking, regardless of the hold count.
    ///
    /// @return completes when others can acquire it; fails if they must wait for the lease to
    ///   expire
    public CompletableFuture<Void> release() {
        synchronized (this) {
            count = 0;
        }
        lease.stop();
        return leases.revoke(lease.id());
    }
}
