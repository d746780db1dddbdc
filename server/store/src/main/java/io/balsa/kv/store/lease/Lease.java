package io.balsa.kv.store.lease;

/// A lease: keys that were put with it are deleted when its time is over.
///
/// @param id chosen by the client or the server; never 0
/// @param ttlMillis how long it lives after each renewal, in milliseconds
/// @param remainingMillis how long it lives if it is not renewed any more, counted from the entry
///   in the log that said so; 0 if it has ended, and some of its keys are still to be deleted
/// @param renewals grows with each renewal, and is larger than that of any earlier lease with the
///   same id
public record Lease(long id, long ttlMillis, long remainingMillis, long renewals) {
    /// The ends of leases delete no further key with one command once they have deleted so many
    /// bytes. These stay in the heap until they are compacted. Part of the format: must be the same
    /// on every member, forever.
    public static final long REVOKE_BYTES_MAX = 16 << 20;

    /// A new lease.
    ///
    /// @param index of the entry in the log that grants it
    static Lease granted(long id, long ttlMillis, long index) {
        return new Lease(id, ttlMillis, ttlMillis, index);
    }

    /// Has it ended? It then exists until all of its keys are deleted, and cannot be used any more.
    public boolean isRevoked() {
        return remainingMillis == 0;
    }

    /// The same after its end.
    public Lease revoked() {
        return withRemaining(0);
    }

    /// The same with all its time.
    public Lease renewed() {
        return new Lease(id, ttlMillis, ttlMillis, renewals + 1);
    }

    /// The same with less time.
    public Lease withRemaining(long remainingMillis) {
        return new Lease(id, ttlMillis, remainingMillis, renewals);
    }
}
