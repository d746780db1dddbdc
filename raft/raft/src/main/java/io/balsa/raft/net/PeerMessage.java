package io.balsa.raft.net;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.StateDigest;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/// A message between two members: a Raft protocol message, or one for forwarded proposals and
/// changes, transfers of snapshots and files, or digests.
public sealed interface PeerMessage {
    /// The approximate memory that an entry takes beside its payload.
    long ENTRY_BYTES = 128;

    /// The approximate memory of its entries and commands.
    default long bytes() {
        return switch (this) {
            case Protocol protocol -> {
                var entries = protocol.entries();
                var sum = ENTRY_BYTES * entries.size();
                for (var at = 0; at < entries.size(); at++) {
                    sum += entries.get(at).payloadBytes();
                }
                yield sum;
            }
            case Proposal proposal -> ENTRY_BYTES * proposal.count() + proposal.commandBytes();
            case Block block -> block.content == null ? 0 : block.content.remaining();
            case Application message -> message.content.remaining();
            case Routed routed -> routed.message.bytes();
            case Labelled labelled -> labelled.body.bytes();
            case VersionCheck unused -> 0;
            case Repair repair -> repair.message.bytes();
            case ProposalAccepted unused -> 0;
            case ProposalRejected unused -> 0;
            case ChangeRequest unused -> 0;
            case ChangeResponse unused -> 0;
            case SnapshotProbe unused -> 0;
            case SnapshotOffer unused -> 0;
            case SnapshotAck unused -> 0;
            case BlockRequest unused -> 0;
            case SnapshotRequest unused -> 0;
            case Activity unused -> 0;
            case Echo unused -> 0;
            case AppliedDigest unused -> 0;
        };
    }

    /// This message without its [Label].
    default PeerMessage body() {
        return this;
    }

    /// What a member says about itself in each message.
    ///
    /// @param identity that of its group, or [Charter#NO_IDENTITY]
    /// @param libraryVersion the newest version of the library's formats that it supports
    /// @param applicationVersion the version that its application has declared
    record Label(long identity, int libraryVersion, int applicationVersion) {
        /// Stands for a message without one, as Balsa 0.1.0 sends it.
        public static final Label NONE = new Label(Charter.NO_IDENTITY, Charter.FIRST_VERSION, 0);

        /// Whether its sender is known not to belong to the group with the identity `own`.
        public boolean isForeignTo(long own) {
            return identity != own && identity != Charter.NO_IDENTITY && own != Charter.NO_IDENTITY;
        }

        public static Label of(PeerMessage message) {
            return message instanceof Labelled labelled ? labelled.label : NONE;
        }
    }

    /// A message as it travels between two members.
    record Labelled(Label label, PeerMessage body) implements PeerMessage {
        public Labelled {
            if (body instanceof Labelled || body instanceof Routed) {
                throw new IllegalArgumentException(
                        "a message is labelled once, before it is routed");
            }
        }
    }

    /// Between a damaged member, which does not run yet, and another. It never reaches a node.
    record Repair(RepairMessage message) implements PeerMessage {}

    /// Asks for the receiver's [Label], or responds with the sender's.
    record VersionCheck(boolean isResponse) implements PeerMessage {}

    /// A Raft protocol message with its entries. Only [Message.AppendEntries] has entries.
    record Protocol(Message message, List<Entry> entries) implements PeerMessage {
        public Protocol {
            entries = List.copyOf(entries);
        }

        /// Wraps a message that has no entries. Throws if it refers to any.
        public static Protocol withoutEntries(Message message) {
            var wrapped = new Protocol(message, List.of());
            check(
                    wrapped.hasMatchingEntries(),
                    "a message that refers to entries is sent with them");
            return wrapped;
        }

        /// Whether a leader or a candidate sends it on its own, also to a member that is silent.
        public boolean isCall() {
            return message instanceof Message.AppendEntries
                    || message instanceof Message.Heartbeat
                    || message instanceof Message.RequestPreVote;
        }

        /// Whether the entries match the range in the message. Checks only the first and the last.
        public boolean hasMatchingEntries() {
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
    /// @param proposal increases with each message of a sender, so that duplicates can be detected
    record Proposal(long proposal, long term, List<ByteBuffer> commands) implements PeerMessage {
        public Proposal {
            commands = commands.stream().map(ByteBuffer::asReadOnlyBuffer).toList();
            if (term <= 0 || commands.isEmpty()) {
                throw new IllegalArgumentException(
                        ("a proposal needs commands and a positive term, got %d commands"
                                        + " for term %d")
                                .formatted(commands.size(), term));
            }
        }

        /// The commands, as independent read-only views.
        @Override
        public List<ByteBuffer> commands() {
            return commands.stream().map(ByteBuffer::duplicate).toList();
        }

        /// The number of commands.
        public int count() {
            return commands.size();
        }

        /// The total size of the commands.
        public long commandBytes() {
            var sum = 0L;
            for (var command : commands) {
                sum += command.remaining();
            }
            return sum;
        }
    }

    /// The leader has appended the proposal's commands, starting at `first`.
    record ProposalAccepted(long proposal, EntryId first) implements PeerMessage {}

    /// The proposal's commands were not appended and never will be.
    record ProposalRejected(long proposal, Rejection reason) implements PeerMessage {}

    /// A membership change or leadership transfer, which only the leader can execute.
    sealed interface GroupChange {
        /// Changes the membership, provided that `expected` is the entry of the current one.
        record ChangeMembership(MembershipChange change, @Nullable EntryId expected)
                implements GroupChange {}

        /// Transfers leadership; `to` is null for any up-to-date voter.
        record TransferLeadership(@Nullable MemberId to) implements GroupChange {}

        /// Changes nothing, and completes when `member` is at most `lagEntriesMax` entries behind.
        /// Only the leader knows this.
        record CatchUp(MemberId member, long lagEntriesMax) implements GroupChange {}

        /// Grants or revokes the permission for `member`, which lost acknowledged entries, to
        /// rejoin once with the data that it has.
        record AllowRevert(MemberId member, boolean isAllowed) implements GroupChange {}
    }

    /// A change for the leader of `term`, forwarded by another member. The sender retries until it
    /// knows the outcome; the leader deduplicates.
    ///
    /// @param change the sender's request id
    record ChangeRequest(long change, long term, GroupChange what) implements PeerMessage {}

    /// The response to a [ChangeRequest].
    record ChangeResponse(long change, ChangeOutcome outcome) implements PeerMessage {}

    /// The outcome of a change.
    sealed interface ChangeOutcome {
        /// The change is in progress.
        record Pending() implements ChangeOutcome {}

        /// The change is complete, and resulted in `membership`.
        record Done(MembershipEntry membership) implements ChangeOutcome {}

        /// The change was rejected, or its outcome is unknown; the reason says which.
        record Rejected(ChangeRejection reason) implements ChangeOutcome {}
    }

    /// A small message of the application that shares the members' connections, such as a health
    /// report. A member ignores it; the application sends and receives it by wrapping the
    /// [PeerTransport].
    ///
    /// @param content must not be modified afterwards
    record Application(ByteBuffer content) implements PeerMessage {
        public Application {
            content = content.slice().asReadOnlyBuffer();
        }

        /// An independent read-only view.
        @Override
        public ByteBuffer content() {
            return content.duplicate();
        }
    }

    /// A message between two members of `group`, on the link that all groups of two hosts share.
    ///
    /// @param initialVoters a digest of the voters in a request of the group's first election;
    ///   otherwise [#NO_DIGEST]
    record Routed(
            GroupId group, MemberId from, MemberId to, PeerMessage message, long initialVoters)
            implements PeerMessage {
        public static final long NO_DIGEST = 0;

        public Routed(GroupId group, MemberId from, MemberId to, PeerMessage message) {
            this(group, from, to, message, NO_DIGEST);
        }

        public Routed {
            if (message instanceof Routed) {
                throw new IllegalArgumentException("a message is routed only once");
            }
        }
    }

    /// Measures a round trip.
    ///
    /// @param sentAt when the request was sent, on the clock of its sender
    /// @param isReceiverSlow in a response, whether its sender finds the receiver slow
    record Echo(long sentAt, boolean isResponse, boolean isReceiverSlow) implements PeerMessage {}

    /// A message between the drivers of two members ([NodeDriver.Hooks#receive]). Only a host sends
    /// these, about the quiescence of a group.
    sealed interface Activity extends PeerMessage {
        /// Whether it tells the receiver that the sender's whole log is committed.
        default boolean impliesCommit() {
            return this instanceof Quiesce;
        }
    }

    /// The leader of `term` stops sending heartbeats, because its group is idle. Its log is
    /// committed, and ends at `lastIndex`.
    record Quiesce(long term, long lastIndex) implements Activity {}

    /// A follower needs to hear from its leader.
    record Wake() implements Activity {}

    /// The sender does not lead, so its followers should elect another leader.
    record Resign() implements Activity {}

    /// A message of a transfer of a snapshot or of files. These bypass the event loop.
    sealed interface Transfer extends PeerMessage {}

    /// The leader of `term` has a snapshot for the receiver, and asks what that has already.
    record SnapshotProbe(long term) implements Transfer {}

    /// The leader of `term` keeps a snapshot ready for the receiver's [BlockRequest]s. It repeats
    /// the offer while the receiver is silent.
    ///
    /// @param manifest lists the files that the snapshot refers to; null if the state machine has
    ///   none
    /// @param blockBytesMax the most that one request may ask for
    record SnapshotOffer(
            long term,
            SnapshotId id,
            SnapshotMetadata metadata,
            StateFiles.@Nullable File manifest,
            int blockBytesMax)
            implements Transfer {
        public SnapshotOffer {
            if (!metadata.last().equals(id.last())) {
                throw new IllegalArgumentException(
                        "snapshot %s does not match the metadata %s".formatted(id, metadata));
            }
            if (blockBytesMax <= 0) {
                throw new IllegalArgumentException("invalid block size: " + blockBytesMax);
            }
        }
    }

    /// The response to a [SnapshotProbe] or a [SnapshotOffer], and the progress of the transfer.
    ///
    /// @param latestIndex the last index in the receiver's latest complete snapshot; 0 if it has
    ///   none. It needs only the deltas after that index, and nothing once that reaches `id`
    /// @param id the offered snapshot; null in response to a probe
    /// @param receivedBytes how much the receiver has of the manifest, the files and the snapshot
    /// @param hasFailed whether it has given up: its disk is full, or it cannot get valid content
    record SnapshotAck(
            long term,
            long latestIndex,
            @Nullable SnapshotId id,
            long receivedBytes,
            boolean hasFailed)
            implements Transfer {}

    /// Requests a part of a state file from any member, or of what the leader has offered.
    ///
    /// @param isBulk whether it is for a snapshot, and waits for the rate limit
    record BlockRequest(String file, long position, int length, boolean isBulk)
            implements Transfer {
        public BlockRequest {
            if (position < 0 || length < 0 || file.length() > StateFiles.NAME_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "invalid block: %,d bytes at offset %,d, with a name of %,d characters"
                                .formatted(length, position, file.length()));
            }
        }
    }

    /// The response to a [BlockRequest].
    ///
    /// @param content shorter than requested at the end of the file; null if it cannot be read.
    ///   Must not be modified afterwards
    record Block(BlockRequest request, @Nullable ByteBuffer content) implements Transfer {
        public Block {
            if (content != null && content.remaining() > request.length) {
                throw new IllegalArgumentException("more bytes than in " + request);
            }
            content = content == null ? null : content.slice().asReadOnlyBuffer();
        }

        /// An independent read-only view.
        @Override
        public @Nullable ByteBuffer content() {
            return content == null ? null : content.duplicate();
        }
    }

    /// Requests the latest snapshot from the leader of `term` (`Trigger#fetchSnapshot`).
    record SnapshotRequest(long term) implements Transfer {}

    /// A digest of what the sender has applied, up to `lastIndex`. Members compare it with their
    /// own.
    ///
    /// @param firstIndex the first entry covered by `entries`; after `lastIndex` if there is none
    /// @param entries a digest of the entries from there to `lastIndex`
    /// @param state the digest of the state machine after `lastIndex`
    /// @param isResponse whether it responds to a conflicting digest; a response gets no response
    record AppliedDigest(
            long firstIndex, long lastIndex, long entries, StateDigest state, boolean isResponse)
            implements PeerMessage {
        public AppliedDigest asResponse() {
            return new AppliedDigest(firstIndex, lastIndex, entries, state, true);
        }

        /// Whether the two digests conflict, which proves one of the senders wrong.
        public boolean contradicts(AppliedDigest other) {
            return hasOtherEntries(other) || state.contradicts(other.state);
        }

        private boolean hasOtherEntries(AppliedDigest other) {
            return firstIndex == other.firstIndex && entries != other.entries;
        }

        /// Whether `first` and `second` agree with each other and conflict with this digest.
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
