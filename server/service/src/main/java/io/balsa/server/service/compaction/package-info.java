/// Automatic compaction of the key-value history.
///
/// [CompactionPolicy] chooses the revision, and [AutomaticCompaction] proposes the compaction.
/// [CompactionLog] records every compaction, including those of clients.
@NullMarked
package io.balsa.server.service.compaction;

import org.jspecify.annotations.NullMarked;
