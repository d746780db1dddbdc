package io.balsa.server.service.lease;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Keeps one user from taking all leases that the cluster may have. Thread-safe.
///
/// The store does not record who has granted a lease. So each member counts those that were granted
/// through it since it started, and allows a user an eighth of the limit: less than all of it even
/// with seven members.
final class LeaseQuota {
    private static final int SHARES = 8;
    private static final int SWEEP_SIZE_MIN = 64;
    private static final long SWEEP_NANOS = SECONDS.toNanos(1);

    private final int userLeasesMax;
    private final LongPredicate exists;
    private final LongSupplier nanoClock;
    private final Map<String, Granted> byUser = new ConcurrentHashMap<>();

    /// @param leasesMax of the cluster
    /// @param exists does the lease with this id still exist?
    LeaseQuota(int leasesMax, LongPredicate exists, LongSupplier nanoClock) {
        this.userLeasesMax = Math.max(1, leasesMax / SHARES);
        this.exists = exists;
        this.nanoClock = nanoClock;
    }

    /// @throws RequestFailure if the user may not have another lease
    void check(String user) throws RequestFailure {
        var granted = byUser.get(user);
        if (granted != null && !granted.hasRoom()) {
            throw RequestFailure.refused(
                    FailureCategory.OVERLOADED,
                    ("too many leases: a user may have %d from one member, an eighth of"
                                    + " limits.leases_max")
                            .formatted(userLeasesMax));
        }
    }

    void onGranted(String user, long lease) {
        if (exists.test(lease)) {
            byUser.computeIfAbsent(user, _ -> new Granted()).add(lease);
        }
    }

    /// The leases of one user, and some that have ended since the last sweep.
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

        synchronized boolean hasRoom() {
            if (ids.size() >= userLeasesMax && nanoClock.getAsLong() - sweptAt >= SWEEP_NANOS) {
                sweep();
            }
            return ids.size() < userLeasesMax;
        }

        private void sweep() {
            ids.removeIf(id -> !exists.test(id));
            sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * ids.size());
            sweptAt = nanoClock.getAsLong();
        }
    }
}
