/// One log for all Raft groups of a process, with one fsync for a batch of their writes.
///
/// Start with [SharedLog]. [Journal] stores the records, and [JournalCleaner] frees old segments.
@NullMarked
package io.balsa.raft.log.shared;

import org.jspecify.annotations.NullMarked;
