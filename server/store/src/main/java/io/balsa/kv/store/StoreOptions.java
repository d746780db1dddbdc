package io.balsa.kv.store;

import io.balsa.kv.store.model.SessionSerial.SessionLimits;

/// The settings of a [KvStore].
///
/// @param cacheBytes the memory for recent and hot values
/// @param fileBytes the size at which a revision file is finished
/// @param recentChangesMax how many of the latest changes watches can read without the disk. A
///   revision with more is read page by page. The garbage collector copies them, so each costs
///   every write some time
/// @param limits must be identical on all members and never change
/// @param supportedVersion the highest cluster version to accept; differs from [KvStore#VERSION]
///   only in tests of upgrades
public record StoreOptions(
        long cacheBytes,
        long fileBytes,
        int recentChangesMax,
        Limits limits,
        int supportedVersion) {
    public static final StoreOptions DEFAULT =
            new StoreOptions(
                    16 << 20,
                    64 << 20,
                    4_096,
                    new Limits(SessionLimits.DEFAULT, KvStore.REVOKE_KEYS_MAX),
                    KvStore.VERSION);

    /// The limits that affect the replicated state. Only tests change them.
    ///
    /// @param revokeKeysMax see [KvStore#REVOKE_KEYS_MAX]
    public record Limits(SessionLimits sessions, int revokeKeysMax) {}

    public StoreOptions {
        if (cacheBytes < 0 || fileBytes <= 0 || recentChangesMax <= 0) {
            throw new IllegalArgumentException("every size must be positive");
        }
    }

    public StoreOptions withCacheBytes(long bytes) {
        return new StoreOptions(bytes, fileBytes, recentChangesMax, limits, supportedVersion);
    }

    public StoreOptions withFileBytes(long bytes) {
        return new StoreOptions(cacheBytes, bytes, recentChangesMax, limits, supportedVersion);
    }

    public StoreOptions withRecentChangesMax(int changes) {
        return new StoreOptions(cacheBytes, fileBytes, changes, limits, supportedVersion);
    }

    public StoreOptions withLimits(SessionLimits sessions, int revokeKeysMax) {
        return new StoreOptions(
                cacheBytes,
                fileBytes,
                recentChangesMax,
                new Limits(sessions, revokeKeysMax),
                supportedVersion);
    }

    public StoreOptions supporting(int version) {
        return new StoreOptions(cacheBytes, fileBytes, recentChangesMax, limits, version);
    }
}
