package io.balsa.raft.core;

import org.jspecify.annotations.Nullable;

/// Everything that can happen to a member.
public sealed interface Event {
    /// [Raft#deadline()] may have passed. Only this event lets a member decide that others are
    /// silent, so first report all messages that have arrived.
    record TimePassed() implements Event {}

    /// A message from another member.
    record Received(MemberId from, Message message) implements Event {}

    /// The connection to `member` failed. Messages to it may be lost.
    record Unreachable(MemberId member) implements Event {}

    /// Somebody wants to append commands, in this order.
    ///
    /// @param proposal a number that identifies this request in effects
    /// @param count the number of commands
    /// @param bytes the size of all payloads
    /// @param term if another member has forwarded the commands: the term of the leader that it
    ///   chose. No other leader accepts them, so a late copy of the message has no effect. 0 for
    ///   this member's own callers
    record Proposed(long proposal, int count, long bytes, long term) implements Event {
        boolean isForwarded() {
            return term != 0;
        }
    }

    /// Somebody wants a linearizable read. `read` identifies it in effects.
    ///
    /// @param lease may the leader's lease confirm it, instead of a round of heartbeats? This needs
    ///   [RaftOptions#clockDriftMax()]; otherwise a quorum confirms it
    record ReadRequested(long read, boolean lease) implements Event {}

    /// The [Effect.Persist] with this number is on disk, and so are all before it.
    record Persisted(long sequence) implements Event {}

    /// Creates a group with this membership. Has no effect on a member that belongs to a group, or
    /// that is not one of these voters.
    record Bootstrapped(Membership membership) implements Event {}

    /// Somebody wants to change the membership. The answer is [Effect.ChangeDone] or
    /// [Effect.RejectChange].
    ///
    /// @param change a number that identifies this request in effects
    /// @param expected make the change only if the current membership is the one in this entry
    ///   (compare-and-set); null for any
    record MembershipChangeRequested(long change, MembershipChange what, @Nullable EntryId expected)
            implements Event {}

    /// Somebody wants to transfer leadership (Raft thesis §3.10). The answer is
    /// [Effect.TransferDone] or [Effect.RejectTransfer].
    ///
    /// @param transfer a number that identifies this request in effects
    /// @param to the next leader, or null for the voter with the longest log
    record TransferRequested(long transfer, @Nullable MemberId to) implements Event {}

    /// Somebody wants this member to campaign now. Has no effect on a leader, nor on a member that
    /// may not lead. With lease reads ([RaftOptions#clockDriftMax()]), it also has no effect on a
    /// member that hears a leader: use a transfer instead.
    ///
    /// @param preVote whether to ask for pre-votes first
    record ElectionRequested(boolean preVote) implements Event {}

    /// Lets a leader send heartbeats now. Has no effect on other members.
    record HeartbeatRequested() implements Event {}

    /// This member's disk stopped accepting writes, or accepts them again.
    record DiskChanged(DiskState disk) implements Event {}

    /// Sets what this member does by itself.
    record SwitchesSet(Switches switches) implements Event {}

    /// A snapshot of this member's state is on its disk. Entries up to it may be purged, except
    /// those that [RaftOptions#retention()] keeps.
    record SnapshotSaved(SnapshotMetadata snapshot) implements Event {}

    /// A snapshot from the leader of `term` was received and is on disk, but not in use yet. The
    /// answer is an [Effect.Persist] that installs it, or an [Effect.DiscardSnapshot].
    record SnapshotReceived(MemberId from, long term, SnapshotMetadata snapshot) implements Event {}

    /// Sending a snapshot, as requested by [Effect.SendSnapshot], has failed.
    record SnapshotFailed(MemberId to) implements Event {}

    /// Somebody wants to purge the log up to `through`, inclusive, and not keep what is usually
    /// kept. Only entries in a snapshot are purged.
    record PurgeRequested(long through) implements Event {}

    /// An operator decides whether `member`, which lost acknowledged entries, may come back with
    /// what it has. Only the leader accepts this. The answer is [Effect.RevertNoted] or
    /// [Effect.RejectChange].
    ///
    /// @param change a number that identifies this request in effects
    record RevertAllowed(long change, MemberId member, boolean allowed) implements Event {}

    /// An operator declares this member as proven, with what it has. The answer is
    /// [Effect.RevertNoted].
    ///
    /// @param change a number that identifies this request in effects
    record VouchedFor(long change) implements Event {}
}
