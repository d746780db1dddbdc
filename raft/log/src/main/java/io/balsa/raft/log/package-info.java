/// Everything that a member must not forget: the log and the ballot.
///
/// Start with [LogStore], the contract, and `Disk`, the access to files. `SegmentedLog` is the
/// durable store, and [MemoryLog] the one in memory. `DataDirectory` prevents members from using
/// each other's files. docs/internals/log-format.md describes the format, and proves that an
/// incomplete write can be told from damage; `SegmentScan` implements that proof.
@NullMarked
package io.balsa.raft.log;

import org.jspecify.annotations.NullMarked;
