/// The parts of a member of a Raft group, and what they are given.
///
/// A member starts from a [RaftSetup] with a state machine and a [RaftSetup.Environment]: a
/// [LaneRuntime] (clock and threads), a log store (disk) and a [PeerTransport] (network). The
/// simulator replaces only this environment. A member's metrics are in
/// [io.balsa.raft.node.metrics], and its threads and clock in [io.balsa.raft.node.runtime].
///
/// Internally, work runs on *lanes*: serial executors, each with its own queue.
///
/// - the event loop (`EventLoop`) owns the protocol core: it steps the core with all queued input,
///   then executes the effects
/// - the disk lane (`DiskWriter`) writes all queued entries in one batch, then sends the messages
///   that depend on them
/// - the apply lane (`Applier`) owns the state machine, and completes callers' futures
/// - the read lane (`LogReader`) reads uncached entries for followers that are behind
/// - the snapshot lane (`SnapshotBuilder`) writes snapshots while commands are applied
/// - the transfer lane (`SnapshotTransferLane`) sends and receives snapshots
///
/// `PendingProposals` and `PendingReads` track requests in flight; `EntryCache` keeps the tail of
/// the log in memory.
@NullMarked
package io.balsa.raft.node;

import io.balsa.base.LaneRuntime;
import io.balsa.raft.net.PeerTransport;

import org.jspecify.annotations.NullMarked;
