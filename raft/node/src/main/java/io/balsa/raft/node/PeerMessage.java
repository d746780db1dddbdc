package io.balsa.raft.node;

import static io.balsa.raft.core.Check.check;

import io.balsa.raft.core.ChangeRejection;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.MembershipChange;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.snapshot.SnapshotId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// A message between two members: one of the protocol, or one for proposals, changes of the group,
/// snapshots or digests.
public sealed interface PeerMessage {
    /// The approximate memory of its entries and commands.
    default long bytes() {
        return switch (this) {
            case Protocol(_, var entries) -> {
                var sum = NodeLimits.ENTRY_BYTES * entries.size();
                for (var entry : entries) {
                    sum += entry.payloadBytes();
                }
                yield sum;
            }
            case Proposal proposal ->
                    NodeLimits.ENTRY_BYTES * proposal.count() + proposal.commandBytes();
            case SnapshotChunk chunk -> chunk.contentBytes();
            case ProposalAccepted _,
                    ProposalRejected _,
                    ChangeRequest _,
                    ChangeResponse _,
                    SnapshotAck _,
                    AppliedDigest _ ->
                    0;
        };
    }

    /// A message of the protocol with its entries. Only [Message.AppendEntries] has some.
    record Protocol(Message message, List<Entry> entries) implements PeerMessage {
        public Protocol {
            entries = List.copyOf(entries);
        }

        /// A message without entries. Throws if it needs some.
        public static Protocol alone(Message message) {
            var alone = new Protocol(message, List.of());
            check(alone.isWhole(), "a message that names entries leaves with them");
            return alone;
        }

        /// Are the entries those that the message names? This only checks the first and the last.
        public boolean isWhole() {
            if (!(message instanceof Message.AppendEntries append)) {
                return entries.isEmpty();
            }
            var slice = append.entries();
            return entries.size() == slice.length()
                    && (entries.isEmpty()
                            || (entries.getFirst().id().index() == slice.firstIndex()
                                    && entries.getLast().id().equals(slice.lastEntry())));
        }
    }

    /// Commands for the leader of `term`, forwarded by another member.
    ///
    /// @param proposal increases with each message of a sender, so that copies are recognised
    record Proposal(long proposal, long term, List<ByteBuffer> commands) implements PeerMessage {
        public Proposal {
            commands = commands.stream().map(ByteBuffer::asReadOnlyBuffer).toList();
            if (term <= 0 || commands.isEmpty()) {
                throw new IllegalArgumentException(
                        "a proposal has commands for the leader of a term, not %d for term %d"
                                .formatted(commands.size(), term));
            }
        }

        /// The commands. Each is a read-only view for this caller alone.
        @Override
        public List<ByteBuffer> commands() {
            return commands.stream().map(ByteBuffer::duplicate).toList();
        }

        /// The number of commands.
        public int count() {
            return commands.size();
        }

        /// The length of all commands together.
        public long commandBytes() {
            var sum = 0L;
            for (var command : commands) {
                sum += command.remaining();
            }
            return sum;
        }
    }

    /// "The commands of your proposal are in my log, the first as `first`."
    record ProposalAccepted(long proposal, EntryId first) implements PeerMessage {}

    /// "The commands of your proposal are not in my log and never will be."
    record ProposalRejected(long proposal, Rejection reason) implements PeerMessage {}

    /// A change of the members or of the leader, which only the leader can make.
    sealed interface GroupChange {
        /// Change the membership, if `expected` is the entry of the present one.
        record ChangeMembership(MembershipChange change, @Nullable EntryId expected)
                implements GroupChange {}

        /// Transfer leadership; null for any member that is up to date.
        record TransferLeadership(@Nullable MemberId to) implements GroupChange {}

        /// Change nothing, and answer when `member` is at most `lagEntriesMax` entries behind. Only
        /// the leader knows this.
        record CatchUp(MemberId member, long lagEntriesMax) implements GroupChange {}

        /// Let `member`, which lost entries that it had acknowledged, come back once with the data
        /// that it has, or withdraw that.
        record AllowRevert(MemberId member, boolean isAllowed) implements GroupChange {}
    }

    /// A change for the leader of `term`, forwarded by another member. That member repeats the
    /// message until it knows the outcome, and the leader makes the change once.
    ///
    /// @param change identifies the request of this sender
    record ChangeRequest(long change, long term, GroupChange what) implements PeerMessage {}

    /// The answer to a [ChangeRequest].
    record ChangeResponse(long change, ChangeOutcome outcome) implements PeerMessage {}

    /// What has become of a change.
    sealed interface ChangeOutcome {
        /// It has begun, and is not complete.
        record Pending() implements ChangeOutcome {}

        /// It is complete, and `membership` was in force then.
        record Done(MembershipEntry membership) implements ChangeOutcome {}

        /// It was refused, or its outcome is unknown: the reason says which.
        record Rejected(ChangeRejection reason) implements ChangeOutcome {}
    }

    /// A part of a snapshot from the leader of `term`. It identifies the snapshot, because the
    /// receiver may have been restarted since the last one. A chunk without content asks how much
    /// the receiver has.
    ///
    /// @param position its position in the snapshot's content
    /// @param content must not be changed any more
    /// @param checksum the CRC32C of `content`
    record SnapshotChunk(
            long term,
            SnapshotId id,
            SnapshotMetadata metadata,
            long position,
            ByteBuffer content,
            int checksum)
            implements PeerMessage {
        public SnapshotChunk {
            if (position < 0 || position + content.remaining() > id.bytes()) {
                throw new IllegalArgumentException(
                        "%,d bytes at %,d do not belong to the snapshot %s"
                                .formatted(content.remaining(), position, id));
            }
            if (!metadata.last().equals(id.last())) {
                throw new IllegalArgumentException(
                        "the snapshot %s does not stand for %s".formatted(id, metadata));
            }
            content = content.asReadOnlyBuffer();
        }

        /// A read-only view for this caller alone.
        @Override
        public ByteBuffer content() {
            return content.duplicate();
        }

        /// The length of the content.
        public int contentBytes() {
            return content.remaining();
        }

        /// A chunk with the checksum of its content.
        public static SnapshotChunk of(
                long term,
                SnapshotId id,
                SnapshotMetadata metadata,
                long position,
                ByteBuffer content) {
            return new SnapshotChunk(term, id, metadata, position, content, checksum(content));
        }

        private static int checksum(ByteBuffer content) {
            var sum = new CRC32C();
            sum.update(content.duplicate());
            return (int) sum.getValue();
        }

        public boolean isSound() {
            return checksum == checksum(content);
        }
    }

    /// The answer to a [SnapshotChunk].
    ///
    /// @param term the term of the chunk
    /// @param received how much of the content the receiver has
    /// @param newestIndex the last entry in the newest complete snapshot of the receiver; 0 if it
    ///   has none. Deltas after that are enough for it
    record SnapshotAck(long term, SnapshotId id, long received, Outcome outcome, long newestIndex)
            implements PeerMessage {
        /// What happened to a chunk.
        public enum Outcome {
            /// The receiver has everything up to `received`.
            RECEIVED,
            /// A part before the chunk is missing.
            MISSING,
            /// The receiver has the whole snapshot, or a newer one.
            COMPLETE,
            /// The receiver has no space, or accepts no snapshots.
            REJECTED
        }
    }

    /// "This is what I have applied, up to the entry at `lastIndex`." Members compare it with their
    /// own digest.
    ///
    /// @param firstIndex the first entry covered by `entries`; after `lastIndex` if there is none
    /// @param entries a digest of the entries from there to `lastIndex`
    /// @param state the digest of the state machine after `lastIndex`
    /// @param isResponse is this the answer to another member's digest that it contradicts? Then it
    ///   gets no answer itself
    record AppliedDigest(
            long firstIndex, long lastIndex, long entries, StateDigest state, boolean isResponse)
            implements PeerMessage {
        public AppliedDigest asResponse() {
            return new AppliedDigest(firstIndex, lastIndex, entries, state, true);
        }

        /// Do both digests show that one of the senders is wrong?
        public boolean contradicts(AppliedDigest other) {
            return hasOtherEntries(other) || state.contradicts(other.state);
        }

        private boolean hasOtherEntries(AppliedDigest other) {
            return firstIndex == other.firstIndex && entries != other.entries;
        }

        /// Does `second` agree with `first`, where that contradicts this one?
        public boolean isContradictedByBoth(AppliedDigest first, AppliedDigest second) {
            return (hasOtherEntries(first)
                            && hasOtherEntries(second)
                            && !first.hasOtherEntries(second))
                    || (state.contradicts(first.state) && first.state.equals(second.state));
        }

        /// Describes where this digest and that of `member` differ.
        public String differenceTo(MemberId member, AppliedDigest theirs) {
            return hasOtherEntries(theirs)
                    ? "entries %d to %d differ (digest %016x here, %016x on member %s)"
                            .formatted(firstIndex, lastIndex, entries, theirs.entries, member)
                    : "the state after entry %d differs (digest %016x here, %016x on member %s)"
                            .formatted(lastIndex, state.value(), theirs.state.value(), member);
        }
    }
}
