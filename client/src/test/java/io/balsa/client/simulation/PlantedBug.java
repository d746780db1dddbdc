package io.balsa.client.simulation;

/// Bugs that are planted to verify that the simulation finds them.
enum PlantedBug {
    NONE,
    /// The protected resource accepts every token.
    TOKENS_ARE_IGNORED,
    /// Holders' clocks run much too slowly.
    CLOCKS_ARE_IGNORED,
    /// Members apply a transaction with a condition as often as it is sent.
    SESSIONS_ARE_IGNORED,
    /// Members serve reads from their local state, however stale.
    READS_ARE_LOCAL,
    /// Watches silently skip compacted revisions.
    COMPACTION_IS_HIDDEN,
    /// Watches ignore progress requests.
    PROGRESS_IS_HIDDEN
}
