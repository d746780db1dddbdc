package io.balsa.raft.net.message;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Readiness;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.transport.v1.Wire;
import io.balsa.raft.transport.v1.Wire.Envelope;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Encodes messages as a frame. Payloads are not copied.
public final class MessageEncoder {
    private final Wire.Frame.Builder frame;
    private final ArrayList<ByteBuffer> payloads = new ArrayList<>();

    private MessageEncoder(Wire.Frame.Builder frame) {
        this.frame = frame;
    }

    /// Encodes messages as one frame.
    ///
    /// @param head the beginning of the frame
    public static OutboundFrame frameOf(Wire.Frame.Builder head, List<OutboundMessage> messages) {
        var encoder = new MessageEncoder(head);
        messages.forEach(encoder::add);
        return new OutboundFrame(encoder.frame.build(), encoder.payloads);
    }

    private void add(OutboundMessage outgoing) {
        var envelope = Envelope.newBuilder().setGroup(outgoing.group().value());
        add(envelope, outgoing.message());
        frame.addEnvelopes(envelope);
    }

    private void add(Envelope.Builder envelope, PeerMessage outgoing) {
        switch (outgoing) {
            case PeerMessage.Protocol(var message, var entries) -> add(envelope, message, entries);
            case PeerMessage.Proposal proposal -> envelope.setProposal(columns(proposal));
            case PeerMessage.ProposalAccepted(var proposal, var first) ->
                    envelope.getProposalAcceptedBuilder()
                            .setProposal(proposal)
                            .setFirst(wire(first));
            case PeerMessage.ProposalRejected(var proposal, var reason) ->
                    envelope.setProposalRejected(rejected(proposal, reason));
            case PeerMessage.ChangeRequest request ->
                    envelope.setChangeRequest(ChangeEncoder.wire(request));
            case PeerMessage.ChangeResponse response ->
                    envelope.setChangeResponse(ChangeEncoder.wire(response));
            case PeerMessage.Transfer transfer -> add(envelope, transfer);
            case PeerMessage.AppliedDigest digest -> envelope.setAppliedDigest(wire(digest));
            case PeerMessage.Application own ->
                    envelope.setApplication(ByteString.copyFrom(own.content()));
            case PeerMessage.Quiesce(var term, var lastIndex) ->
                    envelope.getQuiesceBuilder().setTerm(term).setLastIndex(lastIndex);
            case PeerMessage.Echo(var sentAt, var isResponse, var isReceiverSlow) ->
                    envelope.getEchoBuilder()
                            .setSentAt(sentAt)
                            .setResponse(isResponse)
                            .setReceiverSlow(isReceiverSlow);
            case PeerMessage.Wake unused -> envelope.setWake(Wire.Wake.getDefaultInstance());
            case PeerMessage.Resign unused -> envelope.setResign(Wire.Resign.getDefaultInstance());
            case PeerMessage.VersionCheck(var isResponse) ->
                    envelope.getVersionCheckBuilder().setResponse(isResponse);
            case PeerMessage.Repair(var repair) -> envelope.setRepair(RepairCodec.encode(repair));
            case PeerMessage.Labelled(var label, var body) -> {
                envelope.setIdentity(label.identity()).setLibraryVersion(label.libraryVersion());
                add(envelope.setApplicationVersion(label.applicationVersion()), body);
            }
            case PeerMessage.Routed(var group, var from, var to, var message, var voters) -> {
                var route = Wire.Route.newBuilder().setGroup(group.value());
                route.setInitialVoters(voters);
                add(envelope.setRoute(route.setFrom(from.value()).setTo(to.value())), message);
            }
        }
    }

    private void add(Envelope.Builder envelope, PeerMessage.Transfer transfer) {
        switch (transfer) {
            case PeerMessage.SnapshotProbe(var term) ->
                    envelope.getSnapshotProbeBuilder().setTerm(term);
            case PeerMessage.SnapshotOffer offer -> envelope.setSnapshotOffer(wire(offer));
            case SnapshotAck ack -> envelope.setSnapshotAck(wire(ack));
            case PeerMessage.BlockRequest request -> envelope.setBlockRequest(wire(request));
            case PeerMessage.Block(var request, var content) -> {
                var block = envelope.getBlockBuilder().setRequest(wire(request));
                if (content != null) {
                    block.setContentBytes(content.remaining());
                    payloads.add(content);
                }
            }
            case PeerMessage.SnapshotRequest(var term) ->
                    envelope.setSnapshotRequest(Wire.SnapshotRequest.newBuilder().setTerm(term));
        }
    }

    private static Wire.AppliedDigest.Builder wire(PeerMessage.AppliedDigest digest) {
        return Wire.AppliedDigest.newBuilder()
                .setFirstIndex(digest.firstIndex())
                .setLastIndex(digest.lastIndex())
                .setEntries(digest.entries())
                .setStateFormat(digest.state().format())
                .setState(digest.state().value())
                .setResponse(digest.isResponse());
    }

    private void add(Envelope.Builder envelope, Message message, List<Entry> entries) {
        switch (message) {
            case Message.RequestPreVote(var term, var lastEntry) ->
                    envelope.setRequestPreVote(requestVote(term, lastEntry));
            case Message.PreVote(var term, var granted, var unproven, var lastEntry) ->
                    envelope.setPreVote(vote(term, granted, lastEntry).setUnproven(unproven));
            case Message.RequestVote request -> envelope.setRequestVote(wire(request));
            case Message.Vote vote -> envelope.setVote(wire(vote));
            case Message.AppendEntries append ->
                    envelope.setAppendEntries(columns(append, entries));
            case Message.Appended(
                            var term,
                            var matched,
                            var stamp,
                            var unprovenId,
                            var readiness) ->
                    envelope.setAppended(
                            with(readiness, appended(term, matched, stamp))
                                    .setUnprovenId(unprovenId));
            case Message.Buffered(var term, var index, var stamp) ->
                    envelope.getBufferedBuilder().setTerm(term).setIndex(index).setStamp(stamp);
            case Message.Conflict conflict -> envelope.setConflict(wire(conflict));
            case Message.Heartbeat heartbeat -> envelope.setHeartbeat(wire(heartbeat));
            case Message.HeartbeatResponse response ->
                    envelope.setHeartbeatResponse(wire(response));
            case Message.CommitNotice(var term, var commit) ->
                    envelope.getCommitNoticeBuilder().setTerm(term).setCommit(commit);
            case Message.RequestReadIndex request -> envelope.setRequestReadIndex(wire(request));
            case Message.ReadIndex(var term, var read, var index) ->
                    envelope.getReadIndexBuilder().setTerm(term).setRead(read).setIndex(index);
            case Message.TimeoutNow(var term) -> envelope.getTimeoutNowBuilder().setTerm(term);
            case Message.Removed(var term, var index) ->
                    envelope.getRemovedBuilder().setTerm(term).setIndex(index);
            case Message.Isolate(var term) -> envelope.getIsolateBuilder().setTerm(term);
            case Message.Isolated(var term, var lastEntry) ->
                    envelope.getIsolatedBuilder().setTerm(term).setLastEntry(wire(lastEntry));
            case Message.Readmit(var term) -> envelope.getReadmitBuilder().setTerm(term);
            case Message.Proven(var term, var unprovenId) ->
                    envelope.getProvenBuilder().setTerm(term).setUnprovenId(unprovenId);
        }
    }

    private static Wire.DiskState wire(DiskState disk) {
        return switch (disk) {
            case WRITABLE -> Wire.DiskState.WRITABLE;
            case FULL -> Wire.DiskState.FULL;
            case STALLED -> Wire.DiskState.STALLED;
        };
    }

    private static Wire.RequestReadIndex.Builder wire(Message.RequestReadIndex request) {
        return Wire.RequestReadIndex.newBuilder()
                .setTerm(request.term())
                .setRead(request.read())
                .setLease(request.lease())
                .setProven(request.proven());
    }

    private static Wire.Conflict.Builder wire(Message.Conflict conflict) {
        return Wire.Conflict.newBuilder()
                .setTerm(conflict.term())
                .setRejected(conflict.rejected())
                .setHint(wire(conflict.hint()))
                .setStamp(conflict.stamp())
                .setRepairing(conflict.repairing());
    }

    private Wire.AppendEntries.Builder columns(Message.AppendEntries append, List<Entry> entries) {
        var slice = append.entries();
        var columns =
                Wire.AppendEntries.newBuilder()
                        .setTerm(append.term())
                        .setPrevious(wire(slice.previous()))
                        .setCommit(append.commit())
                        .setStamp(append.stamp());
        for (var start : slice.termStarts()) {
            columns.addTermStarts((int) (start.index() - slice.firstIndex()));
            columns.addTerms(start.term());
        }
        payloads.ensureCapacity(payloads.size() + entries.size());
        for (int position = 0; position < entries.size(); position++) {
            var entry = entries.get(position);
            switch (entry.kind()) {
                case COMMAND -> {}
                case BLANK -> columns.addBlanks(position);
                case MEMBERSHIP -> columns.addMemberships(position);
            }
            columns.addPayloadBytes(entry.payloadBytes());
            payloads.add(entry.payload());
        }
        return columns;
    }

    private Wire.Proposal.Builder columns(PeerMessage.Proposal proposal) {
        var columns =
                Wire.Proposal.newBuilder()
                        .setProposal(proposal.proposal())
                        .setTerm(proposal.term());
        for (var command : proposal.commands()) {
            columns.addCommandBytes(command.remaining());
            payloads.add(command);
        }
        return columns;
    }

    private static Wire.RequestVote.Builder wire(Message.RequestVote request) {
        return requestVote(request.term(), request.lastEntry())
                .setTransfer(request.transfer())
                .setUnprovenId(request.unprovenId());
    }

    private static Wire.Vote.Builder wire(Message.Vote vote) {
        return vote(vote.term(), vote.granted(), vote.lastEntry())
                .setUnproven(vote.unproven())
                .setUnprovenId(vote.unprovenId());
    }

    private static Wire.Heartbeat.Builder wire(Message.Heartbeat heartbeat) {
        return Wire.Heartbeat.newBuilder()
                .setTerm(heartbeat.term())
                .setCommit(heartbeat.commit())
                .setStamp(heartbeat.stamp())
                .setLease(heartbeat.lease());
    }

    private static Wire.Appended.Builder wire(Message.HeartbeatResponse response) {
        return with(
                        response.readiness(),
                        appended(response.term(), response.matched(), response.stamp()))
                .setUnprovenId(response.unprovenId())
                .setDisk(wire(response.disk()));
    }

    private static Wire.Appended.Builder with(Readiness readiness, Wire.Appended.Builder response) {
        if (readiness.roomBytes() != Readiness.AMPLE_ROOM) {
            response.setRoomBytes(readiness.roomBytes());
        }
        return response.setPriorityDeficit(ProtocolOptions.PRIORITY_MAX - readiness.priority())
                .setNotApplying(!readiness.applies())
                .setDeclinesPromotion(!readiness.acceptsPromotion());
    }

    private static Wire.RequestVote.Builder requestVote(long term, EntryId lastEntry) {
        return Wire.RequestVote.newBuilder().setTerm(term).setLastEntry(wire(lastEntry));
    }

    private static Wire.Vote.Builder vote(long term, boolean granted, EntryId lastEntry) {
        return Wire.Vote.newBuilder()
                .setTerm(term)
                .setGranted(granted)
                .setLastEntry(wire(lastEntry));
    }

    private static Wire.Appended.Builder appended(long term, long matched, long stamp) {
        return Wire.Appended.newBuilder().setTerm(term).setMatched(matched).setStamp(stamp);
    }

    private static Wire.ProposalRejected.Builder rejected(long proposal, Rejection reason) {
        var rejected = Wire.ProposalRejected.newBuilder().setProposal(proposal);
        switch (reason) {
            case Rejection.NotLeader(var leader) ->
                    rejected.getNotLeaderBuilder().setLeader(leader == null ? 0 : leader.value());
            case Rejection.TooManyUncommitted(var limit) ->
                    rejected.getTooManyUncommittedBuilder().setLimit(limit);
            case Rejection.TooManyUncommittedBytes(var limit) ->
                    rejected.getTooManyUncommittedBytesBuilder().setLimit(limit);
            case Rejection.TooManyUnapplied(var limit) ->
                    rejected.getTooManyUnappliedBuilder().setLimit(limit);
            case Rejection.TooManyReads(var limit) ->
                    rejected.getTooManyReadsBuilder().setLimit(limit);
            case Rejection.Transferring(var to) ->
                    rejected.getTransferringBuilder().setTo(to.value());
            case Rejection.DiskFull() -> rejected.setDiskFull(Wire.DiskFull.getDefaultInstance());
            case Rejection.LogFull() -> rejected.setLogFull(Wire.LogFull.getDefaultInstance());
            case Rejection.DiskStalled() ->
                    rejected.setDiskStalled(Wire.DiskStalled.getDefaultInstance());
        }
        return rejected;
    }

    /// The part of an offer that describes its snapshot.
    static Wire.SnapshotOffer.Builder wire(SnapshotId id, SnapshotMetadata metadata) {
        var membership = metadata.membership();
        var wire =
                Wire.SnapshotOffer.newBuilder()
                        .setId(wire(id))
                        .setMembershipEntry(wire(membership.id()))
                        .setMembership(
                                ByteString.copyFrom(
                                        MembershipFormat.encode(membership.membership())));
        return metadata.charter().equals(Charter.NONE)
                ? wire
                : wire.setCharter(ByteString.copyFrom(CharterFormat.encode(metadata.charter())));
    }

    private static Wire.SnapshotOffer.Builder wire(PeerMessage.SnapshotOffer offer) {
        var wire =
                wire(offer.id(), offer.metadata())
                        .setTerm(offer.term())
                        .setBlockBytesMax(offer.blockBytesMax());
        var manifest = offer.manifest();
        if (manifest != null) {
            wire.getManifestBuilder().setName(manifest.name()).setBytes(manifest.bytes());
        }
        return wire;
    }

    private static Wire.SnapshotAck.Builder wire(SnapshotAck ack) {
        var id = ack.id();
        var wire =
                Wire.SnapshotAck.newBuilder()
                        .setTerm(ack.term())
                        .setLatestIndex(ack.latestIndex())
                        .setReceivedBytes(ack.receivedBytes())
                        .setFailed(ack.hasFailed());
        return id == null ? wire : wire.setId(wire(id));
    }

    private static Wire.BlockRequest.Builder wire(PeerMessage.BlockRequest request) {
        return Wire.BlockRequest.newBuilder()
                .setFile(request.file())
                .setPosition(request.position())
                .setLength(request.length())
                .setBulk(request.isBulk());
    }

    private static Wire.SnapshotId.Builder wire(SnapshotId id) {
        return Wire.SnapshotId.newBuilder()
                .setAfter(id.after())
                .setLast(wire(id.last()))
                .setBytes(id.bytes())
                .setChecksum(id.checksum());
    }

    static Wire.EntryId.Builder wire(EntryId id) {
        return Wire.EntryId.newBuilder().setTerm(id.term()).setIndex(id.index());
    }
}
