/// A member's stable storage: the log and the ballot.
///
/// Start with `LogStore`, the contract, and `Disk`, the file abstraction. `SegmentedLog` is the
/// durable store, and [MemoryLog] the in-memory one. `DataDirectory` prevents members from using
/// each other's files. docs/internals/log-format.md describes the format, and proves that a torn
/// write can be distinguished from corruption; `SegmentScan` implements that proof.
@NullMarked
package io.balsa.raft.log;

import org.jspecify.annotations.NullMarked;
