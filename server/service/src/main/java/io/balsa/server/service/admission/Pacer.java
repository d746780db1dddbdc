package io.balsa.server.service.admission;

import java.util.HashMap;
import java.util.Map;

/// A per-owner rate limiter with a burst allowance. This is the generic cell rate algorithm (ITU-T
/// I.371), a token bucket that needs one number per owner. Thread-safe.
public final class Pacer {
    private static final int SWEEP_SIZE_MIN = 64;

    private final long burstNanos;

    /// When each owner will have paid for what it has used. Guarded by this.
    private final Map<Object, Long> paidUntil = new HashMap<>();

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
        var debt = debt(owner, now) + costNanos;
        paidUntil.put(owner, now + debt);
        return debt - burstNanos;
    }

    /// Records a use unless the owner is over its rate.
    ///
    /// @return whether it was recorded
    public synchronized boolean tryCharge(Object owner, long costNanos, long now) {
        return debt(owner, now) + costNanos <= burstNanos && charge(owner, costNanos, now) <= 0;
    }

    private long debt(Object owner, long now) {
        return Math.max(0, paidUntil.getOrDefault(owner, now) - now);
    }
}
