package io.balsa.raft.data;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

/// A log or a snapshot that is corrupt, truncated or missing.
///
/// @param what a sentence
/// @param last the last entry that the member had, or [Ballot#UNKNOWN]
/// @param intact null if this kind of log cannot be read in parts
/// @param isRestorable whether the member still has its ballot, and knows its last entry
public record Damage(
        Kind kind, String what, EntryId last, @Nullable Inventory intact, boolean isRestorable) {
    public enum Kind {
        /// Only the snapshot is affected, and the log has all entries.
        REPLAYABLE,
        /// What is there is intact, but the end of the log is missing.
        SHORT,
        CORRUPT
    }
}
