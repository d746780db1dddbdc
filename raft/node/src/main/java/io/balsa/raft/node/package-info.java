/// Runs a member of a group. This package is the public API for programs that embed Raft.
///
/// Programs use a [RaftNode]. To start one, create a [RaftSetup] with a [StateMachine] and a
/// [RaftSetup.Environment]: a [NodeRuntime] (clock and threads), a log store (disk) and a
/// [Transport] (network). The simulator replaces only this world. What a member measures is in
/// [io.balsa.raft.node.metrics], and its threads and clock are in [io.balsa.raft.node.runtime].
///
/// Inside, work runs on lanes. Each has its own queue, and there are no locks:
///
/// - the event loop (`EventLoop`) alone uses the protocol core: it passes everything that has
///   queued up to the core, then carries out the effects
/// - the disk lane (`DiskWriter`) writes everything that has queued up at once, then sends the
///   messages that waited for it
/// - the apply lane (`Applier`) alone uses the state machine, and answers callers
/// - the read lane (`LogReader`) reads old entries for followers that are behind
/// - the snapshot lane (`SnapshotBuilder`) writes snapshots while commands are applied
/// - the transfer lane (`SnapshotTransferLane`) sends snapshots to other members and receives them
///
/// `PendingProposals` and `PendingReads` keep the callers between question and answer;
/// `RecentEntries` keeps the end of the log in memory.
@NullMarked
package io.balsa.raft.node;

import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.NullMarked;
