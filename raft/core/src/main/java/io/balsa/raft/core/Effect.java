package io.balsa.raft.core;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An output of the core. `raft-node` executes effects in the given order.
public sealed interface Effect {
    /// Write the ballot and then the entries durably, after all earlier writes. Then send `then`
    /// and report [Event.Persisted]. Messages that must wait for the disk are nested here, so they
    /// cannot be sent too early.
    ///
    /// Without ballot and log, this only waits for the earlier writes.
    ///
    /// @param ballot the new ballot, or null if it has not changed
    /// @param snapshot the received snapshot to install, or null. It first becomes the latest
    ///   snapshot. Then the whole log is replaced by an empty one that begins after it
    /// @param log the change to the log (to the new one, if there is a `snapshot`), or null if
    ///   there is none
    record Persist(
            long sequence,
            @Nullable Ballot ballot,
            @Nullable SnapshotMetadata snapshot,
            @Nullable LogChange log,
            List<Send> then)
            implements Effect {
        public Persist {
            then = List.copyOf(then);
        }
    }

    /// Keep the log up to `entries.previous()`, truncate the rest, and append `entries`.
    /// `raft-node` holds their payloads: they arrived with the events since the last call of
    /// [Raft#effects], or earlier effects describe them.
    record LogChange(LogSlice entries) {}

    /// Send this without waiting for the disk. The entries of a [Message.AppendEntries] are taken
    /// from the current log.
    record Send(MemberId to, Message message) implements Effect {}

    /// Everything up to `index` is committed: apply it. These entries are on the disks of a quorum,
    /// but maybe not on this member's ([RaftConfig#runsAhead]).
    record Commit(long index) implements Effect {}

    /// The installed snapshot is on disk: restore the state machine from it. Comes before any
    /// [Commit] of later entries.
    record Restore(SnapshotMetadata snapshot) implements Effect {}

    /// A received snapshot is not needed: delete it.
    record DiscardSnapshot(SnapshotMetadata snapshot) implements Effect {}

    /// `to` needs purged entries: send it the latest snapshot, unless a transfer is already in
    /// progress. The transfer ends with the follower's response, [Event.SnapshotFailed] or
    /// [CancelSnapshot].
    ///
    /// @param term this leader's term
    record SendSnapshot(MemberId to, long term) implements Effect {}

    /// Stop sending a snapshot to `to`.
    record CancelSnapshot(MemberId to) implements Effect {}

    /// Entries up to `through`, inclusive, are covered by a durable snapshot and can be deleted.
    record Purge(EntryId through) implements Effect {}

    /// A membership change is complete: `membership`, in entry `id`, is committed.
    record ChangeDone(long change, EntryId id, Membership membership) implements Effect {}

    /// A membership change was not started, or is left to the next leader.
    record RejectChange(long change, ChangeRejection reason) implements Effect {}

    /// The transfer succeeded: another member leads.
    record TransferDone(long transfer) implements Effect {}

    /// The transfer failed, and this member continues to lead.
    record RejectTransfer(long transfer, ChangeRejection reason) implements Effect {}

    /// The log of `member` has lost entries that it had acknowledged: it lost its disk, or an old
    /// copy was restored. It is isolated until [Event.RevertAllowed].
    ///
    /// @param acknowledged the last index that it had acknowledged
    /// @param found the last entry of its log now, as far as known
    record ReportRevert(MemberId member, long acknowledged, EntryId found) implements Effect {}

    /// [Event.RevertAllowed] is in effect on this member for as long as it leads;
    /// [Event.VouchedFor] is permanent.
    record RevertNoted(long change) implements Effect {}

    /// The commands of a proposal are in the log: the first is `first`, and the others follow it.
    record Accept(long proposal, EntryId first) implements Effect {}

    /// The entry `id` is a new leader's no-op entry. Its payload does not count towards any limit.
    record Blank(EntryId id) implements Effect {}

    /// The entry `id` contains this membership.
    record Configure(EntryId id, Membership membership) implements Effect {}

    /// Forward the commands of a proposal to `leader`, for `term` only.
    record Forward(long proposal, MemberId leader, long term) implements Effect {}

    /// The commands of a proposal are not in the log and never will be.
    record Reject(long proposal, Rejection reason) implements Effect {}

    /// A read may be served once everything up to `index` is applied.
    record ReadAt(long read, long index) implements Effect {}

    /// A read cannot be made linearizable now. It can be retried.
    record RejectRead(long read, Rejection reason) implements Effect {}
}
