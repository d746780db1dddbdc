package io.balsa.raft;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.SnapshotMerger;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// The data that a group replicates. Every member applies the same commands in the same order, so
/// all state machines go through the same states.
///
/// `apply` must be deterministic: its result depends only on the state and the command. It must
/// also accept every command, and report an invalid one in its result: an exception stops the
/// member. All calls, and all reads through [RaftNode], are made by one thread at a time.
///
/// To support snapshots, also implement [#view] and [#restore]. The log can then be compacted, and
/// a member that is far behind receives a snapshot instead of all entries.
///
/// @param <R> the result of a command; it never leaves the process, so it needs no encoding
@FunctionalInterface
public interface StateMachine<R> {
    /// Applies a committed command.
    ///
    /// The caller reads the result on another thread, so neither side may modify it. For a
    /// [ByteBuffer] the caller gets a read-only view, for a byte array a copy. The same holds for
    /// the results of reads.
    ///
    /// @param id the command's entry in the log; it increases from call to call, with gaps
    /// @param command the bytes from position to limit, in a read-only view whose position the
    ///   state machine may change. It has no accessible array. Copy what you keep after the call
    R apply(EntryId id, ByteBuffer command);

    /// A point-in-time view of the current state, unaffected by later commands. This call blocks
    /// commands, so it must be fast. Only one view is open at a time.
    ///
    /// Returns null if this state machine does not support snapshots; the whole log is then kept.
    default @Nullable StateView view() {
        return null;
    }

    /// A point-in-time view of the changes since the latest snapshot, for incremental snapshots.
    /// Called before [#view], which is used instead if this returns null: because the changes are
    /// unknown, or because the full state is hardly larger.
    ///
    /// The latest snapshot is the last view that received [StateView#onStored], or the last
    /// restored one if that is more recent. It may also be a later state than that. So a change
    /// must be written as its result ("x is 5"), and [#restore] must skip changes that it already
    /// has.
    ///
    /// Requires a [#merger]. The delta is appended directly to the existing bytes, so [#restore]
    /// and the merger must be able to find its end.
    default @Nullable StateView delta() {
        return null;
    }

    /// Merges a state and the deltas after it. Null if [#delta] always returns null.
    default @Nullable SnapshotMerger merger() {
        return null;
    }

    /// The files that this state machine's snapshots refer to. Null if its snapshots are
    /// self-contained.
    default @Nullable StateFiles files() {
        return null;
    }

    /// Replaces the whole state with one that a [StateView] wrote, possibly on another member, and
    /// then applies the deltas that follow it in the stream.
    ///
    /// @throws IOException if the state cannot be read; the member stops
    default void restore(InputStream in) throws IOException {
        throw new UnsupportedOperationException(
                "this state machine does not support snapshots and cannot be"
                        + " restored from one");
    }

    /// A digest of the current state, which members compare with each other. Without it, they
    /// cannot detect a nondeterministic state machine or memory corruption. It is requested about
    /// every thousand entries and when the group is idle, so maintain it incrementally instead of
    /// scanning the state.
    default StateDigest stateDigest() {
        return StateDigest.NONE;
    }

    /// The last entry that a durable state machine, one that persists its state, has applied. It is
    /// read once at startup, and entries up to it are not applied again. [EntryId#NONE] for an
    /// in-memory state machine, which is restored from the latest snapshot and the log.
    ///
    /// The effect of a command and this id must be persisted atomically; otherwise a crash could
    /// apply the command twice or never. Several commands may share a write, and a crash may lose
    /// the last of them, since the log still has them. [#restore] must also replace state and id
    /// atomically: a view contains the id of its last command, and a restore brings it back. If the
    /// state machine is older than the latest snapshot, it is restored from that.
    ///
    /// This entry must be in the log or in the latest snapshot. If the log ends before it, or has a
    /// different entry at its index, the member does not start, because data was lost or restored
    /// from an older copy.
    default EntryId applied() {
        return EntryId.NONE;
    }

    /// Thrown by [#apply] if it cannot read a part of its own state that the command needs, and has
    /// changed nothing. The member applies the command again after a pause, so that local damage
    /// never changes a result. Meanwhile it replicates, takes snapshots and serves local reads.
    final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public UnavailableException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
