package io.balsa.server.kernel.watch;

import io.balsa.server.kernel.request.admission.Pacer;

import org.jspecify.annotations.Nullable;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/// The run queue of owners that have work, ordered by least recent time use. An owner with
/// competitors is charged for its time, and waits while it is over its rate.
final class OwnerQueue {
    /// How long an owner is served before the next one is chosen.
    static final long SLICE_NANOS = 500_000;

    /// The maximum charge for one slice. Anything longer is a JVM or scheduling pause, which is not
    /// the owner's fault.
    private static final long CHARGE_NANOS_MAX = 4 * SLICE_NANOS;

    /// About what a request costs outside the hub: the event loop reads it, and sends its response.
    private static final long REQUEST_NANOS = 150_000;

    /// The maximum credit that an idle owner accumulates.
    private static final long CREDIT_NANOS_MAX = 100_000_000;

    private final Queue<WatchOwner> owners =
            new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos - other.dueNanos));
    private final Pacer pacer = new Pacer(CREDIT_NANOS_MAX);
    private final int price;
    private final Predicate<WatchOwner> hasCompetitors;

    /// @param price an owner with competitors gets `1 / price` of the time
    OwnerQueue(int price, Predicate<WatchOwner> hasCompetitors) {
        this.price = price;
        this.hasCompetitors = hasCompetitors;
    }

    /// Adds an owner that is not in the queue.
    void add(WatchOwner owner, long now) {
        owner.dueNanos = now + pacer.pauseNanos(owner.principal, now);
        owner.isQueued = true;
        owners.add(owner);
    }

    /// Removes the next owner, or returns null if none may be served now.
    @Nullable WatchOwner poll(long now) {
        if (nanosToNext(now) > 0) {
            return null;
        }
        var owner = owners.remove();
        owner.isQueued = false;
        return owner;
    }

    /// The time until an owner may be served.
    long nanosToNext(long now) {
        var first = owners.peek();
        if (first == null) {
            return Long.MAX_VALUE;
        }
        var debt = first.dueNanos - now;
        return debt > 0 && hasCompetitors.test(first) ? debt : 0;
    }

    /// Charges an owner that is not in the queue for the slice that has just ended.
    void charge(WatchOwner owner, long start, long now) {
        if (hasCompetitors.test(owner)) {
            var ofRequests = (price - 1L) * owner.unpaidRequests * REQUEST_NANOS;
            var ofSlice = price * Math.min(now - start, CHARGE_NANOS_MAX);
            pacer.charge(owner.principal, ofSlice + ofRequests, start);
        }
        owner.unpaidRequests = 0;
    }
}
