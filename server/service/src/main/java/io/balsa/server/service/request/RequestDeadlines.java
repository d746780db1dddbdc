package io.balsa.server.service.request;

import io.balsa.server.service.runtime.Scheduler;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Times out requests.
///
/// Almost all requests complete long before their deadline, so adding and removing one is cheap,
/// and a sweep checks those in flight several times per second. An idle member does not sweep.
public final class RequestDeadlines {
    private static final long SWEEP_NANOS = 100_000_000;

    private final Set<Waiting> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();
    private final AtomicLong numbers = new AtomicLong();
    private final Scheduler clock;
    private final long timeoutNanos;

    /// Creates the deadlines for one member's requests.
    ///
    /// @param clock runs short tasks
    /// @param timeoutNanos the timeout of each request
    public RequestDeadlines(Scheduler clock, long timeoutNanos) {
        this.clock = clock;
        this.timeoutNanos = timeoutNanos;
    }

    /// The timeout of a request.
    public long timeoutNanos() {
        return timeoutNanos;
    }

    /// Whether a request that arrived at `since` has timed out.
    boolean hasExpired(long since) {
        return now() - since > timeoutNanos;
    }

    long now() {
        return clock.nanoTime();
    }

    long nextNumber() {
        return numbers.incrementAndGet();
    }

    /// The number of requests that have not completed.
    public int inFlight() {
        return inFlight.size();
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
        clock.schedule(task, delayNanos);
    }

    private void scheduleSweep() {
        if (!isSweepScheduled.get() && isSweepScheduled.compareAndSet(false, true)) {
            later(this::sweep, SWEEP_NANOS);
        }
    }

    private void sweep() {
        isSweepScheduled.set(false); // Requests added from here on schedule the next sweep.
        inFlight.stream()
                .filter(request -> hasExpired(request.since()))
                .sorted(Comparator.comparingLong(Waiting::number))
                .toList()
                .forEach(Waiting::expire);
        if (!inFlight.isEmpty()) {
            scheduleSweep();
        }
    }

    /// A request in flight.
    interface Waiting {
        /// Its arrival time, from [RequestDeadlines#now].
        long since();

        /// Its position in the order of arrival, in which requests time out.
        long number();

        /// Called on every sweep after the deadline, until the request is removed.
        void expire();
    }
}
