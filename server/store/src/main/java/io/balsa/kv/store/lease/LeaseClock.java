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
    private static final long REPEAT_MILLIS = 2_000;

    /// How often the remaining time of leases is recorded that live longer than that. Otherwise a
    /// restart of all members would renew them.
    private static final long CHECKPOINT_MILLIS = 300_000;

    /// No lease ends in this time after an election, or in half of its own if that is shorter:
    /// clients could not renew while there was no leader. Those that renew three times in each TTL
    /// have tried again by then.
    private static final long NEW_LEADER_GRACE_MILLIS = 5_000;

    private static final int OUTDATED_LOOKS_MAX = 1_000;

    private final LongSupplier clock;

    /// Can be read without a lock, so that long lists of leases delay nobody. A snapshot replaces
    /// it.
    private volatile Map<Long, Times> leases = new ConcurrentHashMap<>();

    /// When to look at a lease again. A renewal changes nothing here, so it is cheap.
    private final PriorityQueue<Look> looks =
            new PriorityQueue<>(Comparator.comparingLong(Look::at));

    /// Times that are not recorded yet.
    private final Queue<Remaining> checkpoint = new ArrayDeque<>();

    private long term = -1;
    private long leaderSince;
    private long checkpointAt;

    /// @param at when to look; outdated if it is not the lease's [Times#lookAt]
    private record Look(long at, long id) {}

    private static final class Times {
        volatile Lease lease;
        volatile long end;
        long lookAt;

        Times(Lease lease, long end) {
            this.lease = lease;
            this.end = end;
        }
    }

    /// @param clock monotonic time in milliseconds
    public LeaseClock(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public synchronized void onRestored(Collection<Lease> all) {
        var now = clock.getAsLong();
        var restored = new ConcurrentHashMap<Long, Times>();
        for (var lease : all) {
            restored.put(lease.id(), new Times(lease, now + lease.remainingMillis()));
        }
        leases = restored;
        looks.clear();
        restored.values().forEach(times -> lookAt(times, times.end));
    }

    @Override
    public synchronized void onTime(Lease lease) {
        var end = clock.getAsLong() + lease.remainingMillis();
        var times = leases.get(lease.id());
        if (times == null) {
            times = new Times(lease, end);
            leases.put(lease.id(), times);
            lookAt(times, end);
            return;
        }
        // A recorded time says how much was left when it was proposed, which was earlier.
        var isRenewed = lease.renewals() != times.lease.renewals();
        times.end = isRenewed ? end : Math.min(times.end, end);
        times.lease = lease;
        if (times.end < times.lookAt) {
            lookAt(times, times.end);
        }
    }

    @Override
    public synchronized void onEnd(long id) {
        leases.remove(id);
    }

    private void lookAt(Times times, long at) {
        times.lookAt = at;
        looks.add(new Look(at, times.lease.id()));
        // Only the leader works them off, and many leases end before their time.
        if (looks.size() > 2 * leases.size() + OUTDATED_LOOKS_MAX) {
            looks.removeIf(look -> timesOf(look) == null);
        }
    }

    /// The lease to look at; null if the look is outdated.
    private @Nullable Times timesOf(Look look) {
        var times = leases.get(look.id());
        return times != null && times.lookAt == look.at() ? times : null;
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
            addOutdated(now);
        }
        var due = over(now, max);
        while (due.size() < max && !checkpoint.isEmpty()) {
            due.add(checkpoint.remove());
        }
        return due;
    }

    private List<Remaining> over(long now, int max) {
        var over = new ArrayList<Remaining>();
        while (!looks.isEmpty() && looks.peek().at() <= now && over.size() < max) {
            var times = timesOf(looks.remove());
            if (times == null) {
                continue;
            }
            var lease = times.lease;
            var grace = Math.min(lease.ttlMillis() / 2, NEW_LEADER_GRACE_MILLIS);
            var end = lease.hasEnded() ? now : Math.max(times.end, leaderSince + grace);
            if (end > now) {
                lookAt(times, end);
            } else {
                over.add(new Remaining(lease.id(), lease.renewals(), 0));
                lookAt(times, now + REPEAT_MILLIS);
            }
        }
        return over;
    }

    /// Finds the leases of which the store believes that they have much more time than they have.
    private void addOutdated(long now) {
        for (var times : leases.values()) {
            var lease = times.lease;
            var remaining = times.end - now;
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
    public boolean knows(long id) {
        return leases.containsKey(id);
    }

    /// The milliseconds that a lease has left, 0 if its time is over; empty if there is none.
    public OptionalLong remainingMillis(long id) {
        var times = leases.get(id);
        return times == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, times.end - clock.getAsLong()));
    }

    /// The ids of all leases, the first to end first. Takes long if there are many.
    public List<Long> ids() {
        return leases.values().stream()
                .filter(times -> !times.lease.hasEnded())
                .map(times -> new Look(times.end, times.lease.id()))
                .sorted(Comparator.comparingLong(Look::at).thenComparingLong(Look::id))
                .map(Look::id)
                .toList();
    }
}
