package io.balsa.kv.store.lease;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.lease.LeaseTable.LeaseListener;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Tracks lease deadlines on one member's clock. The store itself has no notion of time.
///
/// Every member sees a grant or renewal when it applies it, which is never before the client
/// requested it. A new leader therefore knows all deadlines and expires no lease early.
///
/// **Only time in which a client could renew counts.** Every member must call [#onContact] several
/// times per second, and the leader must then poll [#due] and propose the result. A long gap
/// between two contacts is an *outage*, whatever its cause. It moves all deadlines back by its
/// length.
///
/// After an outage or an election, a lease that is about to expire also gets a *grace period*, in
/// which its client can reconnect. On each member, all grace periods between two renewals add up to
/// at most one TTL, so no sequence of elections keeps a dead client's lease alive.
///
/// Thread-safe.
public final class LeaseClock implements LeaseListener {
    /// Delay before an expired lease is reported again, if its proposal has no result.
    private static final long RETRY_MILLIS = 2_000;

    /// Interval between checkpoints of the remaining TTL of longer-lived leases. Without them, a
    /// restart of the whole cluster would renew these leases.
    private static final long CHECKPOINT_MILLIS = 300_000;

    /// The shortest grace period, capped at half the TTL. A client that renews three times per TTL
    /// has retried by then.
    private static final long GRACE_MILLIS_MIN = 5_000;

    private static final int STALE_CHECKS_MAX = 1_000;

    private final LongSupplier clock;
    private final long outageMillisMin;

    /// Readable without locking, so that listing many leases blocks no one. Replaced on restore.
    private volatile Map<Long, Expiry> leases = new ConcurrentHashMap<>();

    /// When to check each lease next. Renewals do not touch this queue, which keeps them cheap.
    private final PriorityQueue<Check> checks =
            new PriorityQueue<>(Comparator.comparingLong(Check::at));

    /// Checkpoints that have not been proposed yet.
    private final Queue<Remaining> checkpoint = new ArrayDeque<>();

    /// The latest time at which renewals were known to be possible. A lease expires when this
    /// passes its deadline, so a leader that has lost its quorum unnoticed proposes no expiry.
    private volatile long contactAt;

    private long term = -1;
    private long checkpointAt;

    /// @param at when to check; stale unless it equals the lease's [Expiry#checkAt]
    private record Check(long at, long id) {}

    private static final class Expiry {
        volatile Lease lease;
        volatile long deadline;
        long checkAt;
        long graceUsedMillis;

        Expiry(Lease lease, long deadline) {
            this.lease = lease;
            this.deadline = deadline;
        }

        /// A restore can give a lease more time than its TTL.
        long remainingMillisMax() {
            var current = lease;
            return Math.max(current.ttlMillis(), current.remainingMillis());
        }
    }

    /// @param clock monotonic time in milliseconds
    /// @param outageMillisMin the shortest gap between two contacts that is an outage
    public LeaseClock(LongSupplier clock, long outageMillisMin) {
        this.outageMillisMin = outageMillisMin;
        this.contactAt = clock.getAsLong();
        this.clock = clock;
    }

    @Override
    public synchronized void onRestored(Collection<Lease> all) {
        var restored = new ConcurrentHashMap<Long, Expiry>();
        for (var lease : all) {
            // A snapshot from the leader does not renew the leases that this member already knows.
            var known = leases.get(lease.id());
            var expiry = known != null ? known : new Expiry(lease, Long.MAX_VALUE);
            update(expiry, lease);
            restored.put(lease.id(), expiry);
        }
        leases = restored;
        checks.clear();
        restored.values().forEach(expiry -> checkAt(expiry, expiry.deadline));
    }

    @Override
    public synchronized void onUpdated(Lease lease) {
        var expiry = leases.get(lease.id());
        if (expiry == null) {
            expiry = new Expiry(lease, deadlineOf(lease));
            leases.put(lease.id(), expiry);
            checkAt(expiry, expiry.deadline);
            return;
        }
        update(expiry, lease);
        if (expiry.deadline < expiry.checkAt) {
            checkAt(expiry, expiry.deadline);
        }
    }

    private void update(Expiry expiry, Lease lease) {
        if (lease.renewals() == expiry.lease.renewals()) {
            // A checkpoint holds the time left when it was proposed, so it can only shorten the
            // lease.
            expiry.deadline = Math.min(expiry.deadline, deadlineOf(lease));
        } else {
            expiry.deadline = deadlineOf(lease);
            expiry.graceUsedMillis = 0;
        }
        expiry.lease = lease;
    }

    private long deadlineOf(Lease lease) {
        return lease.isRevoked() ? contactAt : clock.getAsLong() + lease.remainingMillis();
    }

    @Override
    public synchronized void onRemoved(long id) {
        leases.remove(id);
    }

    private void checkAt(Expiry expiry, long at) {
        expiry.checkAt = at;
        checks.add(new Check(at, expiry.lease.id()));
        // Only the leader drains the queue, and many leases are revoked before they expire.
        if (checks.size() > 2 * leases.size() + STALE_CHECKS_MAX) {
            checks.removeIf(check -> expiryOf(check) == null);
        }
    }

    /// The lease to check; null if the check is stale.
    private @Nullable Expiry expiryOf(Check check) {
        var expiry = leases.get(check.id());
        return expiry != null && expiry.checkAt == check.at() ? expiry : null;
    }

    /// Renewals were possible `age` ago, as far as this member knows: it heard from the leader of
    /// `term` or, as that leader, from a quorum.
    public synchronized void onContact(long term, Duration age) {
        var now = clock.getAsLong();
        var gap = now - age.toMillis() - contactAt;
        // A new term may show before the end of the outage, which must be credited before any
        // grace. The contact is then from before the outage: old, or older than the gap is long.
        if (gap <= 0 || (term != this.term && age.toMillis() >= Math.min(gap, outageMillisMin))) {
            return;
        }
        if (gap >= outageMillisMin || term != this.term) {
            leases.values().forEach(expiry -> extend(expiry, Duration.ofMillis(gap), now));
        }
        if (term != this.term) {
            this.term = term;
            checkpoint.clear();
            checkpointAt = now + CHECKPOINT_MILLIS;
        }
        contactAt += gap;
    }

    /// A client that doubles its backoff may not retry for as long again as the outage has lasted.
    private static void extend(Expiry expiry, Duration outage, long now) {
        if (expiry.lease.isRevoked()) {
            return;
        }
        var ttl = expiry.lease.ttlMillis();
        var left =
                Math.clamp(
                        expiry.deadline + outage.toMillis() - now, 0, expiry.remainingMillisMax());
        var wanted = Math.clamp(outage.toMillis(), Math.min(ttl / 2, GRACE_MILLIS_MIN), ttl);
        var grace = Math.clamp(wanted - left, 0, ttl - expiry.graceUsedMillis);
        expiry.graceUsedMillis += grace;
        expiry.deadline = now + left + grace;
    }

    /// What the leader must propose now with [CheckpointLeases]: expired leases, and periodically
    /// the remaining TTL of long-lived ones. May be empty.
    ///
    /// @param term the term in which this member is the leader
    /// @param max maximum number of leases
    public synchronized List<Remaining> due(long term, int max) {
        if (term != this.term) {
            return List.of();
        }
        if (contactAt >= checkpointAt) {
            checkpointAt = contactAt + CHECKPOINT_MILLIS;
            queueCheckpoints(contactAt);
        }
        var due = expired(contactAt, max);
        while (due.size() < max && !checkpoint.isEmpty()) {
            due.add(checkpoint.remove());
        }
        return due;
    }

    /// The proposal of what was [#due] has failed. Its expired leases are due again at once.
    public synchronized void onFailed(List<Remaining> proposed) {
        for (var remaining : proposed) {
            var expiry = leases.get(remaining.id());
            if (expiry != null && expiry.checkAt > contactAt) {
                checkAt(expiry, contactAt);
            }
        }
    }

    private List<Remaining> expired(long now, int max) {
        var expired = new ArrayList<Remaining>();
        while (!checks.isEmpty() && checks.peek().at() <= now && expired.size() < max) {
            var expiry = expiryOf(checks.remove());
            if (expiry == null) {
                continue;
            }
            var lease = expiry.lease;
            if (expiry.deadline > now) {
                checkAt(expiry, expiry.deadline);
            } else {
                expired.add(new Remaining(lease.id(), lease.renewals(), 0));
                checkAt(expiry, now + RETRY_MILLIS);
            }
        }
        return expired;
    }

    /// Queues the leases whose recorded remaining time is far above the actual one.
    private void queueCheckpoints(long now) {
        for (var expiry : leases.values()) {
            var lease = expiry.lease;
            var remaining = expiry.deadline - now;
            if (remaining > 0 && lease.remainingMillis() - remaining >= CHECKPOINT_MILLIS) {
                checkpoint.add(new Remaining(lease.id(), lease.renewals(), remaining));
            }
        }
    }

    /// The number of leases.
    public int size() {
        return leases.size();
    }

    /// Whether the lease exists.
    public boolean contains(long id) {
        return leases.containsKey(id);
    }

    /// The remaining TTL of a lease, 0 if it has expired; empty if there is no such lease.
    public OptionalLong remainingMillis(long id) {
        var expiry = leases.get(id);
        if (expiry == null) {
            return OptionalLong.empty();
        }
        // Requests that have waited out an outage are served before the next call of onContact.
        var now = Math.min(clock.getAsLong(), contactAt + outageMillisMin);
        return OptionalLong.of(Math.clamp(expiry.deadline - now, 0, expiry.remainingMillisMax()));
    }

    /// The ids of all leases, earliest deadline first. Slow if there are many.
    public List<Long> ids() {
        return leases.values().stream()
                .filter(expiry -> !expiry.lease.isRevoked())
                .map(expiry -> new Check(expiry.deadline, expiry.lease.id()))
                .sorted(Comparator.comparingLong(Check::at).thenComparingLong(Check::id))
                .map(Check::id)
                .toList();
    }
}
