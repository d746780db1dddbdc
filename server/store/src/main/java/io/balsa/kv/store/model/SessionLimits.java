package io.balsa.kv.store.model;

/// How many outcomes the store retains to deduplicate retried commands ([SessionSerial]).
///
/// These limits determine what is evicted, which is part of the replicated state. They must be
/// identical on all members and must not change during the life of the cluster.
///
/// The limits apply to the whole store. When one is exceeded, the store evicts from the user who
/// holds the most.
///
/// @param sessionsMax number of sessions, and of tombstones; beyond it, the least recently used are
///   evicted
/// @param outcomesMax outcomes per session; beyond it, those with the lowest serials are discarded
/// @param outcomeBytesMax the heap size of all outcomes; beyond it, those of the least recently
///   used sessions are discarded. The sessions remain
public record SessionLimits(int sessionsMax, int outcomesMax, long outcomeBytesMax) {

    public static final SessionLimits DEFAULT = new SessionLimits(10_000, 256, 4L << 20);

    public SessionLimits {
        if (sessionsMax <= 0 || outcomesMax <= 0 || outcomeBytesMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
