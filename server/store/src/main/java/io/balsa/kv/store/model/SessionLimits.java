package io.balsa.kv.store.model;

/// How many responses the store retains to deduplicate retried commands ([SessionSerial]).
///
/// These limits determine what is evicted, which is part of the replicated state. They must be
/// identical on all members and must not change during the life of the cluster.
///
/// The limits apply to the whole store. When one is exceeded, the store evicts from the user who
/// holds the most.
///
/// @param sessionsMax number of sessions, and of tombstones; beyond it, the least recently used are
///   evicted
/// @param responsesMax responses per session; beyond it, those with the lowest serials are
///   discarded
/// @param responseBytesMax approximate bytes of all responses; beyond it, those of the least
///   recently used sessions are discarded. The sessions remain
public record SessionLimits(int sessionsMax, int responsesMax, long responseBytesMax) {

    /// A command whose response a session stores is rejected if that may be larger, because every
    /// member would hold it in memory. Part of the format: must never differ between members.
    public static final long STORED_RESPONSE_BYTES_MAX = 64 << 20;

    public static final SessionLimits DEFAULT = new SessionLimits(10_000, 256, 64L << 20);

    public SessionLimits {
        if (sessionsMax <= 0 || responsesMax <= 0 || responseBytesMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
