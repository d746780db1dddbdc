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

/// Keeps one user from exhausting the cluster's lease limit. Thread-safe.
///
/// The store does not record who granted a lease. So each member counts the leases granted through
/// it since startup, and allows each user an eighth of the limit, which is less than the whole even
/// with seven members.
final class LeaseQuota {
    private static final int SHARES = 8;
    private static final int SWEEP_SIZE_MIN = 64;
    private static final long SWEEP_NANOS = SECONDS.toNanos(1);

    private volatile int userLeasesMax;
    private final LongPredicate exists;
    private final LongSupplier nanoClock;
    private final Map<String, Granted> byUser = new ConcurrentHashMap<>();

    /// @param leasesMax the cluster's limit
    /// @param exists whether the lease with an id still exists
    LeaseQuota(int leasesMax, LongPredicate exists, LongSupplier nanoClock) {
        this.exists = exists;
        this.nanoClock = nanoClock;
        resize(leasesMax);
    }

    void resize(int leasesMax) {
        userLeasesMax = Math.max(1, leasesMax / SHARES);
    }

    /// @throws RequestFailure if the user may not have another lease
    void check(String user) throws RequestFailure {
        var granted = byUser.get(user);
        if (granted != null && !granted.hasCapacity()) {
            throw RequestFailure.rejected(
                    FailureCategory.OVERLOADED,
                    ("too many leases: a user may be granted %d per member, an eighth"
                                    + " of limits.leases_max")
                            .formatted(userLeasesMax));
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

        synchronized boolean hasCapacity() {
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
