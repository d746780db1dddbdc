package io.balsa.client.simulation;

/// Planted, to see that it is found.
enum PlantedBug {
    NONE,
    /// What a lock protects accepts everything.
    TOKENS_ARE_IGNORED,
    /// Holders count the time as if much less of it had passed.
    CLOCKS_ARE_IGNORED,
    /// Members apply a transaction with a condition as often as it is sent.
    SESSIONS_ARE_IGNORED,
    /// Members answer reads with what they have, however old it is.
    READS_ARE_LOCAL,
    /// Watches skip what is compacted, and do not say so.
    COMPACTION_IS_HIDDEN,
    /// Watches do not answer who asks for their progress.
    PROGRESS_IS_HIDDEN
}
