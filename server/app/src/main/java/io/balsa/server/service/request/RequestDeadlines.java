package io.balsa.server.service.request;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/// Times out requests.
///
/// Almost all requests complete long before their deadline, so adding and removing one is cheap,
/// and a sweep checks those in flight several times per second. An idle member does not sweep.
public final class RequestDeadlines {
    private static final long LOOK_NANOS = 100_000_000;

    private final Set<Waiting> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private final ScheduledExecutorService clock;
    private final long patienceNanos;

    /// Creates the deadlines for one member's requests.
    ///
    /// @param clock runs short tasks
    /// @param patienceNanos the timeout of each request
    public RequestDeadlines(ScheduledExecutorService clock, long patienceNanos) {
        this.clock = clock;
        this.patienceNanos = patienceNanos;
    }

    /// The timeout of a request.
    public long patienceNanos() {
        return patienceNanos;
    }

    /// Whether a request that arrived at `since` has timed out.
    boolean isOver(long since) {
        return System.nanoTime() - since > patienceNanos;
    }

    void add(Waiting request) {
        underWay.add(request);
        lookLater();
    }

    void remove(Waiting request) {
        underWay.remove(request);
    }

    /// Runs a short task after a delay.
    public void later(Runnable task, long delayNanos) {
        var _ = clock.schedule(task, delayNanos, NANOSECONDS);
    }

    private void lookLater() {
        if (!isLooking.get() && isLooking.compareAndSet(false, true)) {
            try {
                later(this::look, LOOK_NANOS);
            } catch (RejectedExecutionException ending) {
                // The member is shutting down, which fails all requests.
            }
        }
    }

    private void look() {
        isLooking.set(false); // Requests added from here on schedule the next sweep.
        for (var request : underWay) {
            if (isOver(request.since())) {
                request.expire();
            }
        }
        if (!underWay.isEmpty()) {
            lookLater();
        }
    }

    /// A request in flight.
    interface Waiting {
        /// Its arrival time, from `System.nanoTime`.
        long since();

        /// Called on every sweep after the deadline, until the request is removed.
        void expire();
    }
}
