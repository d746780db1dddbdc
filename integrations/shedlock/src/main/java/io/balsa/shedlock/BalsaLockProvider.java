package io.balsa.shedlock;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.Condition.Attribute;
import io.balsa.client.Condition.Relation;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;

import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.Utils;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A ShedLock provider: a scheduled task runs in only one process at a time.
///
/// A lock is a key whose lease expires after `lockAtMostFor`. Expiry uses the cluster's clock, not
/// those of the processes.
public final class BalsaLockProvider implements ExtensibleLockProvider {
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
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        var key = Bytes.of(prefix + configuration.getName());
        return write(key, Condition.absent(key), configuration.getLockAtMostFor())
                .map(lease -> new Held(configuration, key, lease));
    }

    /// Writes a key that expires after `time`, if the condition holds. Returns its lease.
    private Optional<Long> write(Bytes key, Condition condition, Duration time) {
        var lease = client.leases().grant(time);
        var put = Operation.put(key, Bytes.of(Utils.getHostname()), lease.id());
        try {
            if (client.keys().commit(Transaction.when(condition).then(put)).succeeded()) {
                return Optional.of(lease.id());
            }
            revoke(lease.id());
            return Optional.empty();
        } finally {
            // The cluster may grant more than a short TTL. Schedule the revocation only after the
            // write, which needs the lease.
            if (lease.ttl().compareTo(time) > 0) {
                CompletableFuture.delayedExecutor(time.toNanos(), NANOSECONDS)
                        .execute(() -> revoke(lease.id()));
            }
        }
    }

    /// If this fails, the lease has already expired, or is left to expire.
    private void revoke(long lease) {
        client.asyncLeases().revoke(lease).exceptionally(ended -> null).join();
    }

    private final class Held extends AbstractSimpleLock {
        private final Bytes key;
        private final long lease;

        Held(LockConfiguration configuration, Bytes key, long lease) {
            super(configuration);
            this.key = key;
            this.lease = lease;
        }

        /// The key is still attached to this lease.
        private Condition isHeld() {
            return Condition.compare(KeyRange.of(key), Attribute.LEASE, Relation.EQUAL, lease);
        }

        @Override
        protected void doUnlock() {
            var left = Duration.between(ClockProvider.now(), lockConfiguration.getUnlockTime());
            if (left.toMillis() > 0) {
                write(key, isHeld(), left);
            }
            revoke(lease);
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
            var next = write(key, isHeld(), configuration.getLockAtMostFor());
            next.ifPresent(granted -> revoke(lease));
            return next.map(granted -> new Held(configuration, key, granted));
        }
    }
}
