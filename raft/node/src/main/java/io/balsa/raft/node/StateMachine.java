package io.balsa.raft.node;

import io.balsa.raft.core.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// The data that a group replicates. Every member applies the same commands in the same order, so
/// all state machines go through the same states.
///
/// `apply` must be deterministic: its result depends only on the state and the command. And it must
/// accept every command, and answer an invalid one with a result that says so. An exception stops
/// the member. All calls, and all reads through [RaftNode], come from one thread at a time.
///
/// To take snapshots, also implement [#view] and [#restore]. Then old log entries can be deleted,
/// and a member that is far behind gets the state instead of all entries.
///
/// @param <R> the result of a command; it never leaves the process, so it needs no encoding
@FunctionalInterface
public interface StateMachine<R> {
    /// Applies a committed command.
    ///
    /// @param id the command's entry in the log; it increases from call to call, with gaps. The
    ///   caller reads the result on another thread, so neither side may change it. (For a
    ///   [ByteBuffer], the caller gets a read-only view, for a byte array a copy. The same is true
    ///   of reads.)
    ///
    /// @param command the bytes from position to limit, in a read-only view that the state machine
    ///   may move. It has no accessible array. Copy what you keep after the call
    R apply(EntryId id, ByteBuffer command);

    /// The present state, frozen: later commands do not change it. Commands wait for this call, so
    /// it must be fast. Only one view is open at a time.
    ///
    /// Returns null if this state machine takes no snapshots. Then the whole log is kept.
    default @Nullable StateView view() {
        return null;
    }

    /// Only what changed since the newest snapshot, frozen, so that a snapshot costs what changed,
    /// not what exists. Called before [#view], which follows if this returns null: because the
    /// changes are not known, or because the whole state is hardly larger.
    ///
    /// The newest snapshot is the last view that was told [StateView#onStored], or what was last
    /// restored, if that came later. It may also be a later state than that. So a change must be
    /// written as what it led to ("x is 5"), and [#restore] must leave out those that it already
    /// has.
    ///
    /// Needs a [#merger]. What a view of this writes comes directly after the bytes that are there,
    /// and [#restore] and the merger must find its end by themselves.
    default @Nullable StateView delta() {
        return null;
    }

    /// Merges a state and the changes after it. Null if [#delta] always is.
    default @Nullable SnapshotMerger merger() {
        return null;
    }

    /// Replaces the whole state by one that a [StateView] has written, possibly on another member,
    /// and then by the changes after it. Later commands follow.
    ///
    /// @throws IOException when the state cannot be read; the member stops
    default void restore(InputStream in) throws IOException {
        throw new UnsupportedOperationException(
                "a state machine that takes no snapshots cannot be restored from one");
    }

    /// A digest of the present state, which members compare with each other. Without it, they do
    /// not notice a state machine that is not deterministic, or damaged memory. It is requested
    /// every thousand entries and when the group is idle, so update it with each change instead of
    /// reading the whole state.
    default StateDigest stateDigest() {
        return StateDigest.NONE;
    }

    /// The last entry that a state machine with its own files has applied. It is requested once at
    /// the start, and entries up to it are not applied again. [EntryId#NONE] for a state machine in
    /// memory, which is restored from the newest snapshot and the log.
    ///
    /// The effect of a command and this id must reach the disk in one atomic write. Otherwise a
    /// crash in between could apply the command twice or never. Several commands may share a write,
    /// and a crash may lose the last of them, since the log still has them. [#restore] must also
    /// replace state and id together, or neither: a view contains the id of its last command, and a
    /// restore brings it back. If the state machine is older than the newest snapshot, it is
    /// restored from that.
    ///
    /// This entry must be in the log or in the newest snapshot. If the log ends before it, or has
    /// another entry at its index, the member does not start, because data was lost or restored
    /// from an older copy.
    default EntryId applied() {
        return EntryId.NONE;
    }
}
