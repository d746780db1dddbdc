package io.balsa.kv.store.model;

/// Makes a command safe to send again.
///
/// A client chooses a name for its session (random bytes will do) and numbers its commands. Several
/// can be in progress at once and may arrive in any order. A session belongs to the user who sends
/// the command; all anonymous clients count as one user.
///
/// **The guarantee.** Of all copies of a command that one user sends with the same session, serial
/// and `seenRevision`, at most one changes the store, however late they arrive and whatever the
/// store has evicted ([SessionLimits]). The others get the response of the first, or are refused
/// with a problem of the category `SESSION_LOST`, which leaves open whether an earlier copy was
/// applied. The guarantee ends when the user is deleted or the store is restored from a backup.
///
/// **After an eviction** the store has to tell a new session from an old one with bounded memory.
///
/// - A write with a `seenRevision` proves its own age. It is refused if a session that was evicted
///   before this one was opened had a write at a later revision. A client that opens its session
///   with an empty [Operation.Txn] and sends the revision of that response with every write is
///   never refused for this reason, however many sessions came before.
/// - A session that had a write without `seenRevision` leaves a tombstone, and cannot be opened
///   again. Once a tombstone of a user has been evicted too, that user's new sessions accept only
///   writes with a `seenRevision` ([Problem#SESSION_NEEDS_REVISION]).
///
/// @param session the name of the client's session, 1 to [#SESSION_BYTES_MAX] bytes
/// @param serial the number of the command in the session, from 0 to `Long.MAX_VALUE - 1`
/// @param opens whether to create the session if it is unknown
/// @param acknowledgedBelow the client needs no responses of serials below this one any more
/// @param seenRevision a revision that the store had reached before the first copy of the command
///   was sent, or 0
public record SessionSerial(
        Bytes session, long serial, boolean opens, long acknowledgedBelow, long seenRevision) {
    /// Part of the format: must be the same on every member, forever.
    public static final int SESSION_BYTES_MAX = 64;

    /// Without a `seenRevision`.
    public SessionSerial(Bytes session, long serial, boolean opens, long acknowledgedBelow) {
        this(session, serial, opens, acknowledgedBelow, 0);
    }
}
