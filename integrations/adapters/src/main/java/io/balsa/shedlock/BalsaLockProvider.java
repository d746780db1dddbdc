package io.balsa.shedlock;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.Condition.Attribute;
import io.balsa.client.Condition.Relation;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseStatus;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;

import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.Utils;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A ShedLock provider: a scheduled task runs in only one process at a time.
///
/// A lock is a key whose lease expires after `lockAtMostFor`. Expiry uses the cluster's clock, not
/// those of the processes.
public final class BalsaLockProvider implements ExtensibleLockProvider {
    private static final Logger LOG = System.getLogger(BalsaLockProvider.class.getName());
    private static final String PREFIX = "shedlock/";

    private final BalsaClient client;
    private final String prefix;

    /// Locks are the keys `shedlock/NAME`.
    public BalsaLockProvider(BalsaClient client) {
        this(client, PREFIX);
    }

    /// @param prefix the prefix of the lock keys
    public BalsaLockProvider(BalsaClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for it.
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        var key = Bytes.of(prefix + configuration.getName());
        var time = configuration.getLockAtMostFor();
        var lease = client.leases().grant(time);
        try {
            return write(key, Condition.absent(key), lease, time)
                    .map(revision -> new Held(configuration, key, revision, lease.id()));
        } catch (CallFailure failure) {
            // The write may have been applied, and would block the task for lockAtMostFor.
            client.asyncLeases().revoke(lease.id());
            throw failure;
        }
    }

    /// Writes a key that expires after `time` if the condition holds, and otherwise revokes the
    /// lease. Returns the revision of the write.
    private Optional<Long> write(Bytes key, Condition condition, LeaseStatus lease, Duration time) {
        var put = Operation.put(key, Bytes.of(Utils.getHostname()), lease.id());
        var result = client.keys().commit(Transaction.when(condition).then(put));
        if (!result.succeeded()) {
            revoke(lease.id());
            return Optional.empty();
        }
        if (lease.ttl().compareTo(time) > 0) { // The cluster may grant more than a short TTL.
            revokeAfter(time, lease.id());
        }
        return Optional.of(result.origin().revision());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for it.
    private void revokeAfter(Duration time, long lease) {
        CompletableFuture.delayedExecutor(time.toNanos(), NANOSECONDS, Runnable::run)
                .execute(() -> client.asyncLeases().revoke(lease));
    }

    /// If this fails, the lease has already expired, or is left to expire.
    private void revoke(long lease) {
        client.asyncLeases().revoke(lease).exceptionally(ended -> null).join();
    }

    private final class Held extends AbstractSimpleLock {
        private final Bytes key;
        private final long createRevision;
        private final long lease;

        Held(LockConfiguration configuration, Bytes key, long createRevision, long lease) {
            super(configuration);
            this.key = key;
            this.createRevision = createRevision;
            this.lease = lease;
        }

        /// The key is still this lock's. An extension that seemed to fail may have changed its
        /// lease.
        private Condition isHeld() {
            return Condition.compare(
                    KeyRange.of(key), Attribute.CREATE_REVISION, Relation.EQUAL, createRevision);
        }

        /// A task that was interrupted, as at a shutdown, still releases its lock.
        @Override
        protected void doUnlock() {
            var wasInterrupted = Thread.interrupted();
            try {
                release();
            } finally {
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        private void release() {
            var left = Duration.between(ClockProvider.now(), lockConfiguration.getUnlockTime());
            var wasHeld = left.toMillis() > 0 ? keepFor(left) : delete();
            revoke(lease);
            if (!wasHeld) {
                LOG.log(
                        Level.WARNING,
                        "the lock {0} expired or was deleted while its task ran, so another"
                                + " process may have run the task at the same time",
                        key.text());
            }
        }

        /// Does not rely on expiry alone, which is late by a poll, and by more after an election.
        private boolean keepFor(Duration time) {
            var rest = client.leases().grant(time);
            revokeAfter(time, rest.id());
            try {
                return write(key, isHeld(), rest, time).isPresent();
            } catch (CallFailure failure) {
                if (failure.reason() == FailureReason.NOT_FOUND) {
                    return delete(); // The time was over before the write.
                }
                throw failure;
            }
        }

        private boolean delete() {
            var delete = Operation.delete(KeyRange.of(key));
            return client.keys().commit(Transaction.when(isHeld()).then(delete)).succeeded();
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
            var time = configuration.getLockAtMostFor();
            var next = client.leases().grant(time);
            if (write(key, isHeld(), next, time).isEmpty()) {
                return Optional.empty();
            }
            revoke(lease);
            return Optional.of(new Held(configuration, key, createRevision, next.id()));
        }
    }
}
