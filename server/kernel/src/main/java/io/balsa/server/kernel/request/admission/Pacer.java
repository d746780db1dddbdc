package io.balsa.server.kernel.request.admission;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A per-owner rate limiter with a burst allowance. This is the generic cell rate algorithm (ITU-T
/// I.371), a token bucket that needs one number per owner. Thread-safe.
public final class Pacer {
    private static final int SWEEP_SIZE_MIN = 64;

    /// Greater debts are forgiven, so that a flood is not punished for long after its end.
    private static final long PAUSE_NANOS_MAX = 10_000_000_000L;

    private final long burstNanos;

    /// When each owner will have paid for what it has used. Written while holding this object's
    /// lock.
    private final Map<Object, Long> paidUntil = new ConcurrentHashMap<>();

    private int sweepSize = SWEEP_SIZE_MIN;

    /// @param burstNanos how far an owner may be ahead without a pause
    public Pacer(long burstNanos) {
        this.burstNanos = burstNanos;
    }

    /// Records a use that the rate allows once in `costNanos`.
    ///
    /// @return the nanoseconds for which the owner must pause; 0 or less for no pause
    public synchronized long charge(Object owner, long costNanos, long now) {
        if (paidUntil.size() >= sweepSize) {
            paidUntil.values().removeIf(until -> until - now <= 0);
            sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * paidUntil.size());
        }
        var debt = Math.min(debt(owner, now) + costNanos, burstNanos + PAUSE_NANOS_MAX);
        paidUntil.put(owner, now + debt);
        return debt - burstNanos;
    }

    /// Records a use unless the owner is over its rate.
    ///
    /// @return whether it was recorded
    public synchronized boolean tryCharge(Object owner, long costNanos, long now) {
        return pauseNanos(owner, now) + costNanos <= 0 && charge(owner, costNanos, now) <= 0;
    }

    /// What [#charge] would return for a use that costs nothing. Takes no lock.
    public long pauseNanos(Object owner, long now) {
        return debt(owner, now) - burstNanos;
    }

    private long debt(Object owner, long now) {
        var until = paidUntil.isEmpty() ? null : paidUntil.get(owner);
        return until == null ? 0 : Math.max(0, until - now);
    }
}
