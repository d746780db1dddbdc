package io.balsa.raft;

import io.balsa.raft.model.EntryId;

/// A [StateMachine] that persists its state by itself, so that a restart need not restore it.
///
/// The effect of a command and its id must be persisted atomically; otherwise a crash could apply
/// the command twice or never. A crash may lose the last commands, since the log still has them.
/// [Snapshotting#restore] must also replace state and id atomically: a view contains the id of its
/// last command, and a restore brings it back.
///
/// It is not used together with [Checkpointing] or [ExactlyOnce].
public interface Durable extends OnDisk {
    /// The last command in the state, or [EntryId#NONE]. Entries up to it are not applied again. If
    /// the latest snapshot is later, the state is restored from that.
    ///
    /// If the log ends before this entry, or has another at its index, the member does not start,
    /// because data was lost or restored from an older copy; but see [RunningAhead].
    EntryId applied() throws Exception;

    /// One that may apply committed commands before the member's own log has them, so that a slow
    /// log delays no caller. A crash can then leave it ahead of the log. The member still starts,
    /// and lets reads wait until the leader has sent the missing entries. So it no longer notices
    /// at the start that its log was lost.
    interface RunningAhead extends Durable {}
}
