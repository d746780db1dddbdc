package io.balsa.raft.core;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;

import org.jspecify.annotations.Nullable;

/// An input of the core: everything that can happen to a member.
public sealed interface Event {
    /// [Raft#deadline()] may have passed. Only this event lets a member conclude that others are
    /// unresponsive, so deliver all received messages first.
    record TimePassed() implements Event {}

    /// A message from another member.
    record Received(MemberId from, Message message) implements Event {}

    /// The connection to `member` failed. Messages to it may be lost.
    record Unreachable(MemberId member) implements Event {}

    /// No connection to or from `member` is left, and an attempt to connect has failed. Its process
    /// has probably ended, but safety does not depend on that.
    record Disconnected(MemberId member) implements Event {}

    /// A request to append commands, in this order.
    ///
    /// @param proposal identifies this request in effects
    /// @param count the number of commands
    /// @param bytes the total size of the payloads
    /// @param term for commands forwarded by another member, the term of the leader that it chose.
    ///   No other leader accepts them, so a late duplicate of the message has no effect. 0 for
    ///   local proposals
    record Proposed(long proposal, int count, long bytes, long term) implements Event {
        boolean isForwarded() {
            return term != 0;
        }
    }

    /// A request for a linearizable read. `read` identifies it in effects.
    ///
    /// @param lease whether the leader's lease may confirm it instead of a round of heartbeats.
    ///   Requires [ProtocolOptions#clockDriftMax()]; otherwise a quorum confirms it
    record ReadRequested(long read, boolean lease) implements Event {}

    /// The [Effect.Persist] with this sequence number is durable, as are all earlier ones.
    record Persisted(long sequence) implements Event {}

    /// Bootstraps a group with this membership. Has no effect on a member that already belongs to a
    /// group, or that is not one of these voters.
    record Bootstrapped(Membership membership) implements Event {}

    /// A request to change the membership. The outcome is [Effect.ChangeDone] or
    /// [Effect.RejectChange].
    ///
    /// @param change identifies this request in effects
    /// @param expected make the change only if the current membership is the one in this entry
    ///   (compare-and-set); null for any
    record MembershipChangeRequested(long change, MembershipChange what, @Nullable EntryId expected)
            implements Event {}

    /// A request to transfer leadership (Raft thesis §3.10). The outcome is [Effect.TransferDone]
    /// or [Effect.RejectTransfer].
    ///
    /// @param transfer identifies this request in effects
    /// @param to the next leader, or null for the best healthy voter
    record TransferRequested(long transfer, @Nullable MemberId to) implements Event {}

    /// A request to campaign now. Has no effect on a leader or on an ineligible member. With lease
    /// reads ([ProtocolOptions#clockDriftMax()]), it also has no effect on a member that has a live
    /// leader: use a transfer instead.
    ///
    /// @param preVote whether to run a pre-vote first
    record ElectionRequested(boolean preVote) implements Event {}

    /// A request that the leader transfer leadership to itself, so that a new term begins. Has no
    /// effect on other members, nor during a transfer or a change of the membership.
    record NewTermRequested() implements Event {}

    /// Another member knows that `entry` is committed, so this one supports no candidate that lacks
    /// it, including itself. `Ballot#UNKNOWN` rules out every candidate until the next such event,
    /// or until a new leader makes contact, or a leader proves this member.
    record EntryRequired(EntryId entry) implements Event {}

    /// This durable entry was committed before a restart. The member applies it once it has a
    /// leader, even if that has purged the entries with which it would compare their logs.
    record CommitRecalled(EntryId entry) implements Event {}

    /// Makes a leader send heartbeats now. Has no effect on other members.
    record HeartbeatRequested() implements Event {}

    /// This member's disk stopped accepting writes, or accepts them again.
    record DiskChanged(DiskState disk) implements Event {}

    /// This member's disk has room for `bytes` more of payload, or [Readiness#AMPLE_ROOM]. Its
    /// responses tell the leader, which keeps no more than that in flight.
    record RoomChanged(long bytes) implements Event {}

    /// This member's state machine has stopped keeping up, or does so again. A member that does not
    /// apply still replicates and votes. It is not promoted, gets no leadership, and hands over its
    /// own if a healthy voter exists.
    record ApplyChanged(boolean applies) implements Event {}

    /// Enables or disables automatic elections, heartbeats and promotions.
    record SwitchesSet(Switches switches) implements Event {}

    /// A snapshot of this member's state is on its disk. Entries up to it may be purged, except
    /// those that [ProtocolOptions#retention()] keeps.
    record SnapshotSaved(SnapshotMetadata snapshot) implements Event {}

    /// A snapshot from the leader of `term` was received and is durable, but not installed yet. The
    /// outcome is an [Effect.Persist] that installs it, or an [Effect.DiscardSnapshot].
    record SnapshotReceived(MemberId from, long term, SnapshotMetadata snapshot) implements Event {}

    /// Sending a snapshot, as requested by [Effect.SendSnapshot], has failed.
    record SnapshotFailed(MemberId to) implements Event {}

    /// A request to purge the log up to `through`, inclusive, regardless of the retention. Only
    /// entries covered by a snapshot are purged.
    record PurgeRequested(long through) implements Event {}

    /// An operator decides whether `member`, which lost acknowledged entries, may rejoin with the
    /// data that it has. Only the leader accepts this. The outcome is [Effect.RevertNoted] or
    /// [Effect.RejectChange].
    ///
    /// @param change identifies this request in effects
    record RevertAllowed(long change, MemberId member, boolean allowed) implements Event {}

    /// An operator declares this member proven with the data that it has. The outcome is
    /// [Effect.RevertNoted].
    ///
    /// @param change identifies this request in effects
    record VouchedFor(long change) implements Event {}

    /// An operator declares all other members lost. This one becomes the only voter, with its whole
    /// log. The outcome is [Effect.RevertNoted].
    ///
    /// @param change identifies this request in effects
    record RecoveryForced(long change) implements Event {}
}
