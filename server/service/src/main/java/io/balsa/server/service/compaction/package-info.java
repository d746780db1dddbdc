/// Automatic compaction of the key-value history.
///
/// [CompactionPolicy] chooses the revision, and [AutomaticCompaction] proposes the compaction.
@NullMarked
package io.balsa.server.service.compaction;

import org.jspecify.annotations.NullMarked;
