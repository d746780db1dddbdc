package io.balsa.server.service.request;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/// Ends requests whose time is up.
///
/// Almost all requests finish long before that. So adding and removing one is cheap, and all open
/// ones are checked some times a second. An idle member checks nothing.
public final class RequestDeadlines {
    private static final long LOOK_NANOS = 100_000_000;

    private final Set<Waiting> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private final ScheduledExecutorService clock;
    private final long patienceNanos;

    /// Deadlines of the requests of one member.
    ///
    /// @param clock runs short tasks
    /// @param patienceNanos the time for each request
    public RequestDeadlines(ScheduledExecutorService clock, long patienceNanos) {
        this.clock = clock;
        this.patienceNanos = patienceNanos;
    }

    /// The timeout of a request.
    public long patienceNanos() {
        return patienceNanos;
    }

    /// Is the time up for a request that came at `since`?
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
                // The member ends, and all requests with it.
            }
        }
    }

    private void look() {
        isLooking.set(false); // Requests that come from here on have the next look.
        for (var request : underWay) {
            if (isOver(request.since())) {
                request.expire();
            }
        }
        if (!underWay.isEmpty()) {
            lookLater();
        }
    }

    /// An open request.
    interface Waiting {
        /// When it came, as `System.nanoTime`.
        long since();

        /// Its time is up. Repeated with each look until it is removed.
        void expire();
    }
}
