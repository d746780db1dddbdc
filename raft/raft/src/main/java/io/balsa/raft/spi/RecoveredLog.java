package io.balsa.raft.spi;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.LogSlice;

/// The content of a [LogStore] when it was opened.
///
/// @param ballot the last ballot written, [Ballot#NONE] in a new store
/// @param log the ids of all entries, with the memberships among them; its `previous` is the last
///   entry that was purged
/// @param sizes the payload size of every entry; the caller may change it
public record RecoveredLog(Ballot ballot, LogSlice log, EntrySizeTable sizes) {}
