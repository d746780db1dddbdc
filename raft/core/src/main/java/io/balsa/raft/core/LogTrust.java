package io.balsa.raft.core;

/// Do a member's votes and acknowledgements count, as far as it knows?
public enum LogTrust {
    /// The member has everything that it ever acknowledged, so it counts towards majorities.
    PROVEN,
    /// The member may have lost something that it acknowledged, because it is or was empty. It
    /// counts once a leader has sent it everything that is committed.
    UNPROVEN,
    /// The member has removed damaged data. It counts, votes and campaigns again once a leader has
    /// sent it everything that is committed.
    REPAIRING,
    /// A leader has found that the member lost acknowledged entries. It gets no entries and does
    /// not campaign until an operator accepts it again.
    ISOLATED
}
