/// The durable log: segments of records, each with a checksum.
///
/// Start with [SegmentedLog]. [SegmentScan] reads a segment again after a crash.
@NullMarked
package io.balsa.raft.log.segment;

import org.jspecify.annotations.NullMarked;
