package io.balsa.kv.store.lease;

/// A lease. The keys attached to it are deleted when it expires or is revoked.
///
/// @param id chosen by the client or the server; never 0
/// @param ttlMillis the time to live after each renewal
/// @param remainingMillis the time left without a further renewal, counted from the log entry that
///   recorded it; 0 if the lease is revoked but some of its keys remain to be deleted
/// @param renewals increases with each renewal, and exceeds that of any earlier lease with the same
///   id
public record Lease(long id, long ttlMillis, long remainingMillis, long renewals) {

    /// A new lease.
    ///
    /// @param index of the log entry that grants it
    static Lease granted(long id, long ttlMillis, long index) {
        return new Lease(id, ttlMillis, ttlMillis, index);
    }

    /// Whether the lease has expired or been revoked. It is then unusable, but exists until all its
    /// keys are deleted.
    public boolean isRevoked() {
        return remainingMillis == 0;
    }

    /// A copy marked as revoked.
    public Lease revoked() {
        return withRemaining(0);
    }

    /// A copy with its full TTL.
    public Lease renewed() {
        return new Lease(id, ttlMillis, ttlMillis, renewals + 1);
    }

    /// A copy with the given remaining time.
    public Lease withRemaining(long remainingMillis) {
        return new Lease(id, ttlMillis, remainingMillis, renewals);
    }
}
