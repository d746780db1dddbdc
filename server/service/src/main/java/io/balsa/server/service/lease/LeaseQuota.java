package io.balsa.server.service.lease;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.memory.FairShare;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Keeps one user from exhausting the leases that users may have. Thread-safe.
///
/// A user gets a [FairShare] of it. The store does not record who granted a lease, so each member
/// counts the leases granted through it since startup, and takes all others for those of other
/// users.
final class LeaseQuota {
    private static final int SWEEP_SIZE_MIN = 64;
    private static final long SWEEP_NANOS = SECONDS.toNanos(1);

    private final LongPredicate exists;
    private final LongSupplier nanoClock;
    private final Map<String, Granted> byUser = new ConcurrentHashMap<>();

    /// @param exists whether the lease with an id still exists
    LeaseQuota(LongPredicate exists, LongSupplier nanoClock) {
        this.exists = exists;
        this.nanoClock = nanoClock;
    }

    /// @param leases how many the cluster has
    /// @param leasesMax how many users may have together
    /// @throws RequestFailure if the user may not have another lease
    void check(String user, int leases, long leasesMax) throws RequestFailure {
        var granted = byUser.get(user);
        if (granted != null && !granted.hasCapacity(leases, leasesMax)) {
            throw RequestFailure.rejected(
                    Reason.OVERLOADED,
                    "too many leases: this user has its share of the %d that fit the heap:"
                                    .formatted(leasesMax)
                            + " revoke some, or raise the heap");
        }
    }

    void onGranted(String user, long lease) {
        if (exists.test(lease)) {
            byUser.computeIfAbsent(user, _ -> new Granted()).add(lease);
        }
    }

    /// The leases of one user, including any that expired since the last sweep.
    private final class Granted {
        private final Set<Long> ids = new HashSet<>();
        private int sweepSize = SWEEP_SIZE_MIN;
        private long sweptAt = nanoClock.getAsLong() - SWEEP_NANOS;

        synchronized void add(long lease) {
            ids.add(lease);
            if (ids.size() >= sweepSize) {
                sweep();
            }
        }

        synchronized boolean hasCapacity(int leases, long leasesMax) {
            if (nanoClock.getAsLong() - sweptAt >= SWEEP_NANOS
                    && !isBelowShare(leases, leasesMax)) {
                sweep();
            }
            return isBelowShare(leases, leasesMax);
        }

        private boolean isBelowShare(int leases, long leasesMax) {
            return ids.isEmpty()
                    || ids.size() < FairShare.of(leasesMax, Math.max(0, leases - ids.size()));
        }

        private void sweep() {
            ids.removeIf(id -> !exists.test(id));
            sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * ids.size());
            sweptAt = nanoClock.getAsLong();
        }
    }
}
