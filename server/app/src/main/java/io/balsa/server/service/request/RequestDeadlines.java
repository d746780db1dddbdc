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
    private static final long SWEEP_NANOS = 100_000_000;

    private final Set<Waiting> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();
    private final ScheduledExecutorService clock;
    private final long timeoutNanos;

    /// Creates the deadlines for one member's requests.
    ///
    /// @param clock runs short tasks
    /// @param timeoutNanos the timeout of each request
    public RequestDeadlines(ScheduledExecutorService clock, long timeoutNanos) {
        this.clock = clock;
        this.timeoutNanos = timeoutNanos;
    }

    /// The timeout of a request.
    public long timeoutNanos() {
        return timeoutNanos;
    }

    /// Whether a request that arrived at `since` has timed out.
    boolean hasExpired(long since) {
        return System.nanoTime() - since > timeoutNanos;
    }

    void add(Waiting request) {
        inFlight.add(request);
        scheduleSweep();
    }

    void remove(Waiting request) {
        inFlight.remove(request);
    }

    /// Runs a short task after a delay.
    public void later(Runnable task, long delayNanos) {
        var _ = clock.schedule(task, delayNanos, NANOSECONDS);
    }

    private void scheduleSweep() {
        if (!isSweepScheduled.get() && isSweepScheduled.compareAndSet(false, true)) {
            try {
                later(this::sweep, SWEEP_NANOS);
            } catch (RejectedExecutionException shuttingDown) {
                // The member is shutting down, which fails all requests.
            }
        }
    }

    private void sweep() {
        isSweepScheduled.set(false); // Requests added from here on schedule the next sweep.
        for (var request : inFlight) {
            if (hasExpired(request.since())) {
                request.expire();
            }
        }
        if (!inFlight.isEmpty()) {
            scheduleSweep();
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
