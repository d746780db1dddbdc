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

/// Knows when each lease ends, by the clock of one member. The store itself knows no time.
///
/// Every member hears of each grant and renewal when it applies it, which is never earlier than the
/// client asked for it. So a new leader knows the times, and lets no lease end too early. The
/// leader must ask for [#due] several times a second, and put the result into the log.
///
/// Any thread can use it.
public final class LeaseClock implements LeaseListener {
    /// How long to wait before a lease whose time is over is due again.
    private static final long RETRY_MILLIS = 2_000;

    /// How often the remaining time of leases is recorded that live longer than that. Otherwise a
    /// restart of all members would renew them.
    private static final long CHECKPOINT_MILLIS = 300_000;

    /// No lease ends in this time after an election, or in half of its own if that is shorter:
    /// clients could not renew while there was no leader. Those that renew three times in each TTL
    /// have tried again by then.
    private static final long NEW_LEADER_GRACE_MILLIS = 5_000;

    private static final int STALE_CHECKS_MAX = 1_000;

    private final LongSupplier clock;

    /// Can be read without a lock, so that long lists of leases delay nobody. A snapshot replaces
    /// it.
    private volatile Map<Long, Expiry> leases = new ConcurrentHashMap<>();

    /// When to look at a lease again. A renewal changes nothing here, so it is cheap.
    private final PriorityQueue<Check> checks =
            new PriorityQueue<>(Comparator.comparingLong(Check::at));

    /// Times that are not recorded yet.
    private final Queue<Remaining> checkpoint = new ArrayDeque<>();

    private long term = -1;
    private long leaderSince;
    private long checkpointAt;

    /// @param at when to look; outdated if it is not the lease's [Expiry#checkAt]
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
            restored.put(lease.id(), new Expiry(lease, now + lease.remainingMillis()));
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
        // A recorded time says how much was left when it was proposed, which was earlier.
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
        // Only the leader works them off, and many leases end before their time.
        if (checks.size() > 2 * leases.size() + STALE_CHECKS_MAX) {
            checks.removeIf(check -> expiryOf(check) == null);
        }
    }

    /// The lease to look at; null if the look is outdated.
    private @Nullable Expiry expiryOf(Check check) {
        var expiry = leases.get(check.id());
        return expiry != null && expiry.checkAt == check.at() ? expiry : null;
    }

    /// What the leader has to record now, with [CheckpointLeases]: leases whose time is over, and
    /// now and then how much time long ones have left. Empty if there is nothing.
    ///
    /// @param term in which this member leads
    /// @param max the largest number of leases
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

    /// Finds the leases of which the store believes that they have much more time than they have.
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

    /// Is there such a lease?
    public boolean contains(long id) {
        return leases.containsKey(id);
    }

    /// The milliseconds that a lease has left, 0 if its time is over; empty if there is none.
    public OptionalLong remainingMillis(long id) {
        var expiry = leases.get(id);
        return expiry == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, expiry.deadline - clock.getAsLong()));
    }

    /// The ids of all leases, the first to end first. Takes long if there are many.
    public List<Long> ids() {
        return leases.values().stream()
                .filter(expiry -> !expiry.lease.isRevoked())
                .map(expiry -> new Check(expiry.deadline, expiry.lease.id()))
                .sorted(Comparator.comparingLong(Check::at).thenComparingLong(Check::id))
                .map(Check::id)
                .toList();
    }
}
