package io.balsa.server.kernel.request;

import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/// Times out requests.
///
/// Almost all requests complete long before their deadline, so adding and removing one is cheap,
/// and a sweep checks those in flight several times per second. An idle member does not sweep.
public final class RequestDeadlines {
    private static final long SWEEP_NANOS = 100_000_000;

    /// The timeout while the member refuses requests.
    private static final long GRACE_NANOS = 200_000_000;

    private final Set<Waiting> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();
    private final AtomicLong numbers = new AtomicLong();
    private final LongAdder failedWrites = new LongAdder();
    private final LongAdder timedOutReads = new LongAdder();
    private final Scheduler clock;
    private final long timeoutNanos;
    private volatile @Nullable RequestFailure refusal;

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
        return now() - since > (refusal == null ? timeoutNanos : GRACE_NANOS);
    }

    /// Makes new calls of clients fail at once, and times out the requests in flight early.
    ///
    /// @param reason null to serve them again
    public void refuse(@Nullable String reason) {
        refusal =
                reason == null
                        ? null
                        : RequestFailure.dropped(
                                Reason.STEPPED_ASIDE, reason + ": use another member");
    }

    /// The failure of new calls that need the store; null if they are served.
    public @Nullable RequestFailure refusal() {
        return refusal;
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

    /// How requests have fared since startup.
    ///
    /// @param pendingWrites the writes that wait to be committed and applied
    /// @param failedWrites the writes that ended without a result from the store, as after a
    ///   timeout. Those that the store rejected are not among them
    public record Statistics(long pendingWrites, long failedWrites, long timedOutReads) {}

    /// Visits all requests in flight.
    public Statistics statistics() {
        var pending = inFlight.stream().filter(Waiting::isWrite).count();
        return new Statistics(pending, failedWrites.sum(), timedOutReads.sum());
    }

    /// A request has ended without a result. Called once.
    void onFailed(Waiting request) {
        if (request.isWrite()) {
            failedWrites.increment();
        } else if (hasExpired(request.since())) {
            timedOutReads.increment();
        }
    }

    void add(Waiting request) {
        inFlight.add(request);
        scheduleSweep();
    }

    /// Returns whether the request was in flight.
    boolean remove(Waiting request) {
        return inFlight.remove(request);
    }

    /// Ends the backoff of all requests, in the order of their arrival, because there is a leader
    /// again.
    public void retryAll() {
        inFlight.stream()
                .sorted(Comparator.comparingLong(Waiting::number))
                .toList()
                .forEach(Waiting::retryNow);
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

        /// Whether it proposes a command. Otherwise it reads.
        boolean isWrite();

        /// Starts its next attempt, if it is waiting for one.
        void retryNow();

        /// Called on every sweep after the deadline, until the request is removed.
        void expire();
    }
}
