package io.balsa.raft.model;

/// Whether a member's votes and acknowledgements count towards quorums, as far as it knows.
public enum LogTrust {
    /// The member has everything that it ever acknowledged, so it counts towards majorities.
    PROVEN,
    /// The member is or was empty, so it may have lost data that it acknowledged. It counts once a
    /// leader has sent it everything that is committed.
    UNPROVEN,
    /// The member has discarded corrupt data. It counts, votes and campaigns again once a leader
    /// has sent it everything that is committed.
    REPAIRING,
    /// A leader has detected that the member lost acknowledged entries. It receives no entries and
    /// does not campaign until an operator readmits it.
    ISOLATED
}
