package io.balsa.kv.store.model;

/// How many answers the store remembers, to recognise commands that are sent again
/// ([SessionSerial]).
///
/// These limits decide what is forgotten, which is part of the replicated state. So they must be
/// the same on all members and must not change while the group runs.
///
/// The limits are for the whole store. Over a limit, the user who holds most gives some up.
///
/// @param sessionsMax number of sessions; beyond that, the least recently used are evicted. Also
///   the number of tombstones
/// @param responsesMax responses of one session; beyond that, those with the lowest serials are
///   forgotten
/// @param responseBytesMax approximate bytes of all responses; beyond that, those of the least
///   recently used sessions are forgotten. The sessions remain
public record SessionLimits(int sessionsMax, int responsesMax, long responseBytesMax) {
    public static final SessionLimits DEFAULT = new SessionLimits(10_000, 256, 64L << 20);

    public SessionLimits {
        if (sessionsMax <= 0 || responsesMax <= 0 || responseBytesMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
