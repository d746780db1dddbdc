package io.balsa.kv.store.lease;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Remaining;

import org.jspecify.annotations.Nullable;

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
/// requested it. A new leader therefore knows all deadlines and expires no lease early. The leader
/// must poll [#due] several times per second and propose the result.
///
/// Thread-safe.
public final class LeaseClock implements LeaseListener {
    /// Delay before an expired lease is reported again, if its proposal has no result.
    private static final long RETRY_MILLIS = 2_000;

    /// Interval between checkpoints of the remaining TTL of longer-lived leases. Without them, a
    /// restart of the whole cluster would renew these leases.
    private static final long CHECKPOINT_MILLIS = 300_000;

    /// Grace period after an election in which no lease expires, capped at half the TTL: clients
    /// could not renew without a leader. A client that renews three times per TTL has retried by
    /// then.
    private static final long NEW_LEADER_GRACE_MILLIS = 5_000;

    private static final int STALE_CHECKS_MAX = 1_000;

    private final LongSupplier clock;

    /// Readable without locking, so that listing many leases blocks no one. Replaced on restore.
    private volatile Map<Long, Expiry> leases = new ConcurrentHashMap<>();

    /// When to check each lease next. Renewals do not touch this queue, which keeps them cheap.
    private final PriorityQueue<Check> checks =
            new PriorityQueue<>(Comparator.comparingLong(Check::at));

    /// Checkpoints that have not been proposed yet.
    private final Queue<Remaining> checkpoint = new ArrayDeque<>();

    private long term = -1;
    private long leaderSince;
    private long checkpointAt;

    /// @param at when to check; stale unless it equals the lease's [Expiry#checkAt]
    private record Check(long at, long id) {}

    private static final class Expiry {
        volatile Lease lease;
        volatile long deadline;
        long checkAt;

        Expiry(Lease lease, long deadline) {
            this.lease = lease;
            this.deadline = deadline;
        }
    }

    /// @param clock monotonic time in milliseconds
    public LeaseClock(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public synchronized void onRestored(Collection<Lease> all) {
        var now = clock.getAsLong();
        var restored = new ConcurrentHashMap<Long, Expiry>();
        for (var lease : all) {
            // A snapshot from the leader does not renew the leases that this member already knows.
            var known = leases.get(lease.id());
            var deadline = now + lease.remainingMillis();
            if (known != null && known.lease.renewals() == lease.renewals()) {
                deadline = Math.min(deadline, known.deadline);
            }
            restored.put(lease.id(), new Expiry(lease, deadline));
        }
        leases = restored;
        checks.clear();
        restored.values().forEach(expiry -> checkAt(expiry, expiry.deadline));
    }

    @Override
    public synchronized void onUpdated(Lease lease) {
        var deadline = clock.getAsLong() + lease.remainingMillis();
        var expiry = leases.get(lease.id());
        if (expiry == null) {
            expiry = new Expiry(lease, deadline);
            leases.put(lease.id(), expiry);
            checkAt(expiry, deadline);
            return;
        }
        // A checkpoint holds the time left when it was proposed, so it can only shorten the lease.
        var isRenewed = lease.renewals() != expiry.lease.renewals();
        expiry.deadline = isRenewed ? deadline : Math.min(expiry.deadline, deadline);
        expiry.lease = lease;
        if (expiry.deadline < expiry.checkAt) {
            checkAt(expiry, expiry.deadline);
        }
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

    /// What the leader must propose now with [CheckpointLeases]: expired leases, and periodically
    /// the remaining TTL of long-lived ones. May be empty.
    ///
    /// @param term the term in which this member is the leader
    /// @param max maximum number of leases
    public synchronized List<Remaining> due(long term, int max) {
        var now = clock.getAsLong();
        if (term != this.term) {
            this.term = term;
            leaderSince = now;
            checkpointAt = now + CHECKPOINT_MILLIS;
        }
        if (now >= checkpointAt) {
            checkpointAt = now + CHECKPOINT_MILLIS;
            queueCheckpoints(now);
        }
        var due = expired(now, max);
        while (due.size() < max && !checkpoint.isEmpty()) {
            due.add(checkpoint.remove());
        }
        return due;
    }

    /// The proposal of what was [#due] has failed. Its expired leases are due again at once.
    public synchronized void onFailed(List<Remaining> proposed) {
        var now = clock.getAsLong();
        for (var remaining : proposed) {
            var expiry = leases.get(remaining.id());
            if (expiry != null && expiry.checkAt > now) {
                checkAt(expiry, now);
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
            var grace = Math.min(lease.ttlMillis() / 2, NEW_LEADER_GRACE_MILLIS);
            var deadline = lease.isRevoked() ? now : Math.max(expiry.deadline, leaderSince + grace);
            if (deadline > now) {
                checkAt(expiry, deadline);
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
        return expiry == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, expiry.deadline - clock.getAsLong()));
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
