package io.balsa.kv.store.model;

import io.balsa.raft.spi.SessionTable;

/// Makes a command idempotent, so that it is safe to retry.
///
/// A client picks a session name (random bytes are fine) and numbers its commands. Several may be
/// in flight and arrive in any order. A session belongs to the user who sends the command. Without
/// authentication everyone is one user, and enabling or disabling it evicts all sessions.
///
/// **Guarantee.** Of all copies of a command that one user sends with the same session, serial and
/// `seenRevision`, at most one changes the store, however late they arrive and whatever has been
/// evicted ([SessionLimits]). The others receive the first response, which is rebuilt from the
/// history, or [Problem#RESPONSE_GONE] after a compaction. Any other problem of category
/// `SESSION_LOST` leaves the outcome of earlier copies unknown. The guarantee ends when the user is
/// deleted or the store is restored from a backup.
///
/// **After an eviction** the store must distinguish new sessions from old ones in bounded memory.
///
/// - A write with a `seenRevision` proves its own age. It is rejected if a session that was evicted
///   before this one was opened had a write at a later revision. A client that opens its session
///   with an empty [Operation.Txn] and sends the revision of that response with every write is
///   never rejected for this reason, however many sessions came before.
/// - A session that had a write without `seenRevision` leaves a tombstone and cannot be reopened.
///   Once one of a user's tombstones has been evicted too, that user's new sessions accept only
///   writes with a `seenRevision` ([Problem#SESSION_NEEDS_REVISION]). What a change of
///   authentication has evicted counts for every user, in open sessions too.
///
/// @param session the name of the client's session, 1 to [#SESSION_BYTES_MAX] bytes
/// @param serial the command's sequence number in the session, from 0 to `Long.MAX_VALUE - 1`
/// @param opens whether to create the session if it is unknown
/// @param acknowledgedBelow the store may discard the outcomes of lower serials
/// @param seenRevision a revision that the store had reached before the first copy of the command
///   was sent, or 0
public record SessionSerial(
        Bytes session, long serial, boolean opens, long acknowledgedBelow, long seenRevision)
        implements SessionTable.Request<Bytes> {
    /// Part of the format: must never differ between members.
    public static final int SESSION_BYTES_MAX = 64;

    /// Without a `seenRevision`.
    public SessionSerial(Bytes session, long serial, boolean opens, long acknowledgedBelow) {
        this(session, serial, opens, acknowledgedBelow, 0);
    }

    /// How many outcomes the store retains to deduplicate retried commands ([SessionSerial]).
    ///
    /// These limits determine what is evicted, which is part of the replicated state. They must be
    /// identical on all members and must not change during the life of the cluster.
    ///
    /// The limits apply to the whole store. When one is exceeded, the store evicts from the user
    /// who holds the most.
    ///
    /// @param sessionsMax number of sessions, and of tombstones; beyond it, the least recently used
    ///   are evicted
    /// @param outcomesMax outcomes per session; beyond it, those with the lowest serials are
    ///   discarded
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
}
