package io.balsa.raft;

import io.balsa.raft.model.EntryId;

import java.nio.ByteBuffer;

/// The data that a group replicates. Every member applies the same commands in the same order, so
/// all state machines go through the same states.
///
/// All calls, and all queries of [RaftNode#read], are made by one thread at a time, so a state
/// machine needs no locks. For more than this method, also implement:
///
/// | Interface | For |
/// | --- | --- |
/// | [Snapshotting] | snapshots as a stream of bytes. Without any, the log is never compacted |
/// | [Checkpointing] | snapshots as a directory, for state on disk such as RocksDB's |
/// | [Incremental] | snapshots of the changes alone |
/// | [Durable] | state on disk that a restart need not restore |
/// | [Batching] | several commands in one call |
/// | [ExactlyOnce] | retries that are applied only once |
/// | [Digesting] | the detection of replicas that have diverged |
///
/// The [package][io.balsa.raft] describes what happens if a method throws or blocks.
///
/// @param <R> the result of a command; it never leaves the process, so it needs no encoding
@FunctionalInterface
public interface StateMachine<R> {
    /// Applies a committed command. The result must depend only on the state and the command.
    ///
    /// The caller reads the result on another thread, so neither side may modify it. For a
    /// [ByteBuffer] the caller gets a read-only view, for a byte array a copy. The same holds for
    /// the results of reads.
    ///
    /// @param id the command's entry in the log; it increases from call to call, with gaps, until
    ///   the state is restored
    /// @param command the bytes from position to limit, in a read-only view whose position the
    ///   state machine may change. It has no accessible array. Copy what you keep after the call
    /// @throws Exception if this replica cannot apply the command, as on a full disk. It then
    ///   stops, or [recovers][OnDisk]. An invalid command is invalid on every replica, so report
    ///   that in the result instead
    R apply(EntryId id, ByteBuffer command) throws Exception;
}
