/// Replicates an application's [StateMachine] with Raft. Start with [RaftMember] for one group, or
/// with [RaftHost] for many.
///
/// ## What application code cannot break
///
/// Any callback may throw anything, block, interrupt its thread, call the API, or close its member
/// or host. Other groups continue, and so does the group itself on its other members.
///
/// - **An interrupt** is cleared when the callback returns, and has no other effect.
/// - **A call of the API** works as from any other thread. Waiting for its result is blocking.
/// - **Closing** works. `close` waits at most 5 s for callbacks, including the one that calls it.
/// - **Throwing and blocking** have the effects in this table.
///
/// | Callback | If it throws | While it blocks |
/// | --- | --- | --- |
/// | [StateMachine#apply] | stops | stalls |
/// | [Batching#applyAll] | stops | stalls |
/// | [Snapshotting#view] | repeated | stalls |
/// | [Snapshotting#restore] | stops | stalls |
/// | [Incremental#delta] | repeated | stalls |
/// | [Incremental#merger] | stops | delays |
/// | [Incremental.Merger#merge] | repeated | delays |
/// | [StateView#writeTo] | repeated | delays |
/// | [StateView#onStored] | logged | delays |
/// | [StateView#close] | logged | delays |
/// | [Checkpointing#open] | stops | stalls |
/// | [Checkpointing#checkpoint] | repeated | stalls |
/// | [Checkpointing#isImmutable] | stops | stalls |
/// | [Checkpointing#close] | stops | stalls |
/// | [Durable#applied] | stops | delays |
/// | [OnDisk#isStorageFault] | stops | stalls |
/// | [ExactlyOnce#sessionBytesMax] | stops | delays |
/// | [ExactlyOnce#encodeResult] | stops | stalls |
/// | [ExactlyOnce#decodeResult] | stops | stalls |
/// | [Digesting#stateDigest] | stops | stalls |
/// | [StateMachines#open] | stops | delays |
/// | [StateMachines#close] | logged | delays |
/// | [StateMachines#delete] | logged | delays |
/// | the query of [RaftNode#read] | fails | stalls |
/// | a callback on the future of [RaftNode#propose] | fails | stalls |
/// | a callback on the future of [Trigger#snapshot], or any other | fails | delays |
/// | the condition of [Await#until] | fails | delays |
/// | the listener of [RaftNode#listen] | logged | delays |
/// | the listener of [RaftHost#listen] | logged | delays |
/// | [StateFiles.Owner#files] | stops | delays |
/// | [StateFiles#open] | repeated | delays |
/// | [StateFiles#read] | repeated | delays |
/// | [StateFiles#receive] | repeated | delays |
/// | [StateFiles.Outgoing#files] | stops | delays |
/// | [StateFiles.Outgoing#read] | repeated | delays |
/// | [StateFiles.Outgoing#close] | logged | delays |
/// | [StateFiles.Incoming#received] | repeated | delays |
/// | [StateFiles.Incoming#write] | repeated | delays |
/// | [StateFiles.Incoming#finish] | repeated | delays |
/// | [StateFiles.Incoming#close] | logged | delays |
/// | [Transport#start] | fails | delays |
/// | [Transport#addresses] | logged | isolates |
/// | [Transport#send] | logged | isolates |
/// | [Transport#close] | logged | delays |
///
/// - **stops**: the replica stops, or does not start. [RaftNode#termination] and
///   [HostStatus#failures] have the cause.
/// - **repeated**: the snapshot or transfer is tried again later. An [Error] *stops* the replica.
/// - **fails**: only the call or the future that it belongs to fails.
/// - **logged**: everything continues.
/// - **stalls**: the replica applies nothing and serves no read. Within 2 s its state is no longer
///   [RaftState.ApplyState#APPLYING], and it hands over its leadership.
/// - **delays**: only the work that it is part of waits.
/// - **isolates**: the host sends no messages, as in a network partition.
///
/// After a storage fault in a callback that *stalls*, an [OnDisk] state machine is rebuilt instead.
///
/// A [LogStore] of your own is the member's disk. If it throws, the member stops; while it blocks,
/// the member acknowledges nothing.
@NullMarked
package io.balsa.raft;

import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.Transport;

import org.jspecify.annotations.NullMarked;
