package io.balsa.raft.net.message;

import static io.balsa.raft.net.protocol.MalformedFrame.require;

import com.google.protobuf.ByteString;

import io.balsa.base.check.Check.BrokenInvariant;
import io.balsa.raft.StateDigest;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Readiness;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.transport.v1.Wire;
import io.balsa.raft.transport.v1.Wire.Envelope;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Decodes the messages in a frame. If any of them is invalid, the whole frame is malformed.
public final class MessageDecoder {
    /// A received message for a member of `group`.
    public record Incoming(GroupId group, PeerMessage message) {}

    private final FramePayloads payloads;

    private MessageDecoder(FramePayloads payloads) {
        this.payloads = payloads;
    }

    public static List<Incoming> messages(Wire.Frame frame) throws MalformedFrame {
        var decoder = new MessageDecoder(new FramePayloads(frame.getPayloads()));
        var messages = new ArrayList<Incoming>(frame.getEnvelopesCount());
        try {
            for (var envelope : frame.getEnvelopesList()) {
                if (isOfLaterVersion(envelope)) {
                    continue;
                }
                var group = new GroupId(envelope.getGroup());
                var message = labelled(envelope, decoder.message(envelope));
                messages.add(new Incoming(group, routed(envelope, message)));
            }
        } catch (IllegalArgumentException | BrokenInvariant e) {
            throw new MalformedFrame("invalid message", e);
        }
        decoder.payloads.finish();
        return messages;
    }

    private static boolean isOfLaterVersion(Envelope envelope) {
        return envelope.getMessageCase() == Envelope.MessageCase.MESSAGE_NOT_SET
                && !envelope.getUnknownFields().asMap().isEmpty();
    }

    private static PeerMessage labelled(Envelope envelope, PeerMessage body) {
        if (envelope.getLibraryVersion() == 0) {
            return body;
        }
        var label =
                new PeerMessage.Label(
                        envelope.getIdentity(),
                        envelope.getLibraryVersion(),
                        envelope.getApplicationVersion());
        return new PeerMessage.Labelled(label, body);
    }

    private static PeerMessage routed(Envelope envelope, PeerMessage message) {
        if (!envelope.hasRoute()) {
            return message;
        }
        var route = envelope.getRoute();
        return new PeerMessage.Routed(
                new GroupId(route.getGroup()),
                MemberId.of(route.getFrom()),
                MemberId.of(route.getTo()),
                message,
                route.getInitialVoters());
    }

    private PeerMessage message(Envelope envelope) throws MalformedFrame {
        return switch (envelope.getMessageCase()) {
            case APPEND_ENTRIES ->
                    new AppendEntriesDecoder(envelope.getAppendEntries()).read(payloads);
            case PROPOSAL -> proposal(envelope.getProposal());
            case PROPOSAL_ACCEPTED -> accepted(envelope.getProposalAccepted());
            case PROPOSAL_REJECTED -> rejected(envelope.getProposalRejected());
            case CHANGE_REQUEST -> ChangeDecoder.request(envelope.getChangeRequest());
            case CHANGE_RESPONSE -> ChangeDecoder.response(envelope.getChangeResponse());
            case SNAPSHOT_PROBE ->
                    new PeerMessage.SnapshotProbe(term(envelope.getSnapshotProbe().getTerm()));
            case SNAPSHOT_OFFER -> snapshotOffer(envelope.getSnapshotOffer());
            case SNAPSHOT_ACK -> snapshotAck(envelope.getSnapshotAck());
            case BLOCK_REQUEST -> blockRequest(envelope.getBlockRequest());
            case BLOCK -> block(envelope.getBlock());
            case SNAPSHOT_REQUEST ->
                    new PeerMessage.SnapshotRequest(term(envelope.getSnapshotRequest().getTerm()));
            case APPLIED_DIGEST -> digest(envelope.getAppliedDigest());
            case QUIESCE ->
                    new PeerMessage.Quiesce(
                            term(envelope.getQuiesce().getTerm()),
                            nonNegative(envelope.getQuiesce().getLastIndex(), "index"));
            case ECHO -> {
                var echo = envelope.getEcho();
                yield new PeerMessage.Echo(
                        echo.getSentAt(), echo.getResponse(), echo.getReceiverSlow());
            }
            case VERSION_CHECK ->
                    new PeerMessage.VersionCheck(envelope.getVersionCheck().getResponse());
            case REPAIR -> new PeerMessage.Repair(RepairCodec.decode(envelope.getRepair()));
            case WAKE -> new PeerMessage.Wake();
            case RESIGN -> new PeerMessage.Resign();
            case APPLICATION ->
                    new PeerMessage.Application(envelope.getApplication().asReadOnlyByteBuffer());
            default -> new PeerMessage.Protocol(protocolMessage(envelope), List.of());
        };
    }

    private static Message protocolMessage(Envelope envelope) throws MalformedFrame {
        return switch (envelope.getMessageCase()) {
            case APPENDED -> appended(envelope.getAppended());
            case BUFFERED -> {
                var receipt = envelope.getBuffered();
                yield new Message.Buffered(
                        term(receipt.getTerm()),
                        nonNegative(receipt.getIndex(), "index"),
                        receipt.getStamp());
            }
            case CONFLICT -> conflict(envelope.getConflict());
            case HEARTBEAT -> heartbeat(envelope.getHeartbeat());
            case HEARTBEAT_RESPONSE -> heartbeatResponse(envelope.getHeartbeatResponse());
            case COMMIT_NOTICE -> {
                var notice = envelope.getCommitNotice();
                yield new Message.CommitNotice(
                        term(notice.getTerm()), nonNegative(notice.getCommit(), "commit"));
            }
            case REQUEST_READ_INDEX -> {
                var request = envelope.getRequestReadIndex();
                yield new Message.RequestReadIndex(
                        term(request.getTerm()),
                        request.getRead(),
                        request.getLease(),
                        request.getProven());
            }
            case READ_INDEX -> {
                var response = envelope.getReadIndex();
                yield new Message.ReadIndex(
                        term(response.getTerm()),
                        response.getRead(),
                        nonNegative(response.getIndex(), "index"));
            }
            default -> leadershipMessage(envelope);
        };
    }

    /// Messages about leadership and membership.
    private static Message leadershipMessage(Envelope envelope) throws MalformedFrame {
        return switch (envelope.getMessageCase()) {
            case REQUEST_PRE_VOTE -> {
                var request = envelope.getRequestPreVote();
                yield new Message.RequestPreVote(term(request.getTerm()), last(request));
            }
            case PRE_VOTE -> {
                var vote = envelope.getPreVote();
                yield new Message.PreVote(
                        term(vote.getTerm()), vote.getGranted(), vote.getUnproven(), last(vote));
            }
            case REQUEST_VOTE -> {
                var request = envelope.getRequestVote();
                yield new Message.RequestVote(
                        term(request.getTerm()),
                        last(request),
                        request.getTransfer(),
                        request.getUnprovenId());
            }
            case VOTE -> {
                var vote = envelope.getVote();
                yield new Message.Vote(
                        term(vote.getTerm()),
                        vote.getGranted(),
                        vote.getUnproven(),
                        last(vote),
                        vote.getUnprovenId());
            }
            case TIMEOUT_NOW -> new Message.TimeoutNow(term(envelope.getTimeoutNow().getTerm()));
            case REMOVED -> {
                var removed = envelope.getRemoved();
                yield new Message.Removed(
                        term(removed.getTerm()), nonNegative(removed.getIndex(), "index"));
            }
            default -> trustMessage(envelope);
        };
    }

    /// Messages about whether a member still has what it acknowledged.
    private static Message trustMessage(Envelope envelope) throws MalformedFrame {
        return switch (envelope.getMessageCase()) {
            case ISOLATE -> new Message.Isolate(term(envelope.getIsolate().getTerm()));
            case ISOLATED -> {
                var isolated = envelope.getIsolated();
                yield new Message.Isolated(
                        term(isolated.getTerm()), entryId(isolated.getLastEntry()));
            }
            case READMIT -> new Message.Readmit(term(envelope.getReadmit().getTerm()));
            case PROVEN -> {
                var proven = envelope.getProven();
                yield new Message.Proven(term(proven.getTerm()), proven.getUnprovenId());
            }
            default -> throw new MalformedFrame("an envelope holds no known message");
        };
    }

    private static Message appended(Wire.Appended response) throws MalformedFrame {
        return new Message.Appended(
                term(response.getTerm()),
                nonNegative(response.getMatched(), "matched"),
                response.getStamp(),
                response.getUnprovenId(),
                readiness(response));
    }

    private static Message heartbeatResponse(Wire.Appended response) throws MalformedFrame {
        return new Message.HeartbeatResponse(
                term(response.getTerm()),
                nonNegative(response.getMatched(), "matched"),
                response.getStamp(),
                response.getUnprovenId(),
                disk(response.getDisk()),
                readiness(response));
    }

    private static Readiness readiness(Wire.Appended response) throws MalformedFrame {
        return new Readiness(
                ProtocolOptions.PRIORITY_MAX - response.getPriorityDeficit(),
                !response.getNotApplying(),
                !response.getDeclinesPromotion(),
                response.hasRoomBytes()
                        ? nonNegative(response.getRoomBytes(), "room_bytes")
                        : Readiness.AMPLE_ROOM);
    }

    private static DiskState disk(Wire.DiskState disk) throws MalformedFrame {
        return switch (disk) {
            case WRITABLE -> DiskState.WRITABLE;
            case FULL -> DiskState.FULL;
            case STALLED -> DiskState.STALLED;
            case UNRECOGNIZED -> throw new MalformedFrame("unknown disk state");
        };
    }

    private static Message conflict(Wire.Conflict conflict) throws MalformedFrame {
        return new Message.Conflict(
                term(conflict.getTerm()),
                nonNegative(conflict.getRejected(), "rejected"),
                entryId(conflict.getHint()),
                conflict.getStamp(),
                conflict.getRepairing());
    }

    private static Message heartbeat(Wire.Heartbeat heartbeat) throws MalformedFrame {
        return new Message.Heartbeat(
                term(heartbeat.getTerm()),
                nonNegative(heartbeat.getCommit(), "commit"),
                heartbeat.getStamp(),
                heartbeat.getLease());
    }

    private PeerMessage proposal(Wire.Proposal proposal) throws MalformedFrame {
        var commands = new ByteBuffer[proposal.getCommandBytesCount()];
        for (int i = 0; i < commands.length; i++) {
            commands[i] = payloads.take(proposal.getCommandBytes(i));
        }
        return new PeerMessage.Proposal(
                proposal.getProposal(), term(proposal.getTerm()), List.of(commands));
    }

    private static PeerMessage digest(Wire.AppliedDigest digest) throws MalformedFrame {
        return new PeerMessage.AppliedDigest(
                nonNegative(digest.getFirstIndex(), "first_index"),
                nonNegative(digest.getLastIndex(), "last_index"),
                digest.getEntries(),
                new StateDigest(digest.getStateFormat(), digest.getState()),
                digest.getResponse());
    }

    private static PeerMessage accepted(Wire.ProposalAccepted accepted) throws MalformedFrame {
        return new PeerMessage.ProposalAccepted(
                accepted.getProposal(), entryId(accepted.getFirst()));
    }

    private static PeerMessage rejected(Wire.ProposalRejected rejected) throws MalformedFrame {
        var reason =
                switch (rejected.getReasonCase()) {
                    case NOT_LEADER -> new Rejection.NotLeader(leader(rejected.getNotLeader()));
                    case TOO_MANY_UNCOMMITTED ->
                            new Rejection.TooManyUncommitted(
                                    rejected.getTooManyUncommitted().getLimit());
                    case TOO_MANY_UNCOMMITTED_BYTES ->
                            new Rejection.TooManyUncommittedBytes(
                                    rejected.getTooManyUncommittedBytes().getLimit());
                    case TOO_MANY_UNAPPLIED ->
                            new Rejection.TooManyUnapplied(
                                    rejected.getTooManyUnapplied().getLimit());
                    case TOO_MANY_READS ->
                            new Rejection.TooManyReads(rejected.getTooManyReads().getLimit());
                    case DISK_FULL -> new Rejection.DiskFull();
                    case LOG_FULL -> new Rejection.LogFull();
                    case DISK_STALLED -> new Rejection.DiskStalled();
                    case TRANSFERRING ->
                            new Rejection.Transferring(
                                    MemberId.of(rejected.getTransferring().getTo()));
                    case REASON_NOT_SET -> throw new MalformedFrame("unknown rejection reason");
                };
        return new PeerMessage.ProposalRejected(rejected.getProposal(), reason);
    }

    static SnapshotMetadata metadata(Wire.SnapshotOffer offer) throws MalformedFrame {
        var membership =
                new MembershipEntry(
                        entryId(offer.getMembershipEntry()),
                        MembershipFormat.decode(offer.getMembership().asReadOnlyByteBuffer()));
        var charter =
                offer.getCharter().isEmpty()
                        ? Charter.NONE
                        : CharterFormat.decode(offer.getCharter().asReadOnlyByteBuffer());
        return new SnapshotMetadata(entryId(offer.getId().getLast()), membership, charter);
    }

    private static PeerMessage snapshotOffer(Wire.SnapshotOffer offer) throws MalformedFrame {
        var id = snapshotId(offer.getId());
        var manifest = offer.getManifest();
        require(
                manifest.getName().length() <= StateFiles.NAME_BYTES_MAX,
                "a file has a short name");
        return new PeerMessage.SnapshotOffer(
                term(offer.getTerm()),
                id,
                metadata(offer),
                offer.hasManifest()
                        ? new StateFiles.File(
                                manifest.getName(), nonNegative(manifest.getBytes(), "bytes"))
                        : null,
                offer.getBlockBytesMax());
    }

    private static PeerMessage snapshotAck(Wire.SnapshotAck ack) throws MalformedFrame {
        return new SnapshotAck(
                term(ack.getTerm()),
                nonNegative(ack.getLatestIndex(), "latest_index"),
                ack.hasId() ? snapshotId(ack.getId()) : null,
                nonNegative(ack.getReceivedBytes(), "received_bytes"),
                ack.getFailed());
    }

    private static PeerMessage.BlockRequest blockRequest(Wire.BlockRequest request) {
        return new PeerMessage.BlockRequest(
                request.getFile(), request.getPosition(), request.getLength(), request.getBulk());
    }

    private PeerMessage block(Wire.Block block) throws MalformedFrame {
        return new PeerMessage.Block(
                blockRequest(block.getRequest()),
                block.hasContentBytes() ? payloads.take(block.getContentBytes()) : null);
    }

    static SnapshotId snapshotId(Wire.SnapshotId id) throws MalformedFrame {
        return new SnapshotId(
                nonNegative(id.getAfter(), "after"),
                entryId(id.getLast()),
                nonNegative(id.getBytes(), "bytes"),
                id.getChecksum());
    }

    private static @Nullable MemberId leader(Wire.NotLeader notLeader) {
        return notLeader.getLeader() == 0 ? null : MemberId.of(notLeader.getLeader());
    }

    private static EntryId last(Wire.RequestVote request) throws MalformedFrame {
        return entryId(request.getLastEntry());
    }

    private static EntryId last(Wire.Vote vote) throws MalformedFrame {
        return entryId(vote.getLastEntry());
    }

    static EntryId entryId(Wire.EntryId id) throws MalformedFrame {
        return entryId(id.getTerm(), id.getIndex());
    }

    static EntryId entryId(long term, long index) throws MalformedFrame {
        return new EntryId(term(term), nonNegative(index, "index"));
    }

    static long term(long term) throws MalformedFrame {
        return nonNegative(term, "term");
    }

    static long nonNegative(long value, String name) throws MalformedFrame {
        if (value < 0
                || value > Ballot.TERM_MAX) { // Formats the message only on failure: this is a hot
            // path.
            require(false, "%s is between 0 and 2^62: %d".formatted(name, value));
        }
        return value;
    }

    /// Splits the payloads of a frame, without copying them.
    static final class FramePayloads {
        private static final ByteBuffer NONE = ByteBuffer.allocate(0).asReadOnlyBuffer();

        private final ByteBuffer payloads;
        private int next;

        FramePayloads(ByteString payloads) {
            this.payloads = payloads.isEmpty() ? NONE : payloads.asReadOnlyByteBuffer();
            next = this.payloads.position();
        }

        /// The next payload, read-only. It keeps the whole frame in memory.
        ByteBuffer take(int bytes) throws MalformedFrame {
            require(
                    bytes >= 0 && bytes <= payloads.limit() - next,
                    "the payload sizes add up to the frame's payload");
            var payload = payloads.slice(next, bytes);
            next += bytes;
            return payload;
        }

        void finish() throws MalformedFrame {
            require(next == payloads.limit(), "every payload byte of a frame belongs to a message");
        }
    }
}
