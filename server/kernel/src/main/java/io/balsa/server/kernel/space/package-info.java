/// What the store may take, and how it gives space back: the quota, automatic compaction, and the
/// background work on the revision files.
///
/// [QuotaReplication] fits the quota to each member's disk, and the store enforces it.
/// [AutomaticCompaction] proposes what [CompactionPolicy] chooses. [UpkeepTask] runs the store's
/// fsyncs, cleaning, scrubbing and repairs on a thread of its own. How much disk space is left, and
/// how many entries fit into it, is the library's decision: [RevisionSpace] reports to it.
@NullMarked
package io.balsa.server.kernel.space;

import org.jspecify.annotations.NullMarked;
