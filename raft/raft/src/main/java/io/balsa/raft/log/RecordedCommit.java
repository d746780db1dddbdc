package io.balsa.raft.log;

/// A log that remembers, across restarts, how far it was committed.
public interface RecordedCommit {
    /// An entry of this log that is known to be committed, or 0.
    long committedIndex();
}
