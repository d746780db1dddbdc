package io.balsa.raft.net.message;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.spi.Entry;

/// A message to be sent.
///
/// @param bytes its approximate size on the wire
public record OutboundMessage(GroupId group, PeerMessage message, long bytes) {
    /// Generous estimates: the size of a message without payloads, and of a payload without its
    /// bytes.
    private static final int MESSAGE_BYTES = 48;

    private static final long PAYLOAD_BYTES = 4;
    private static final long LABEL_BYTES = 16;

    public static OutboundMessage of(GroupId group, PeerMessage message) {
        var bytes = (long) MESSAGE_BYTES;
        switch (message) {
            case PeerMessage.Protocol protocol -> {
                check(
                        named(protocol.message()) == protocol.entries().size(),
                        "a message carries the entries that it refers to");
                for (Entry entry : protocol.entries()) {
                    bytes += PAYLOAD_BYTES + entry.payloadBytes();
                }
            }
            case PeerMessage.Proposal proposal ->
                    bytes += PAYLOAD_BYTES * proposal.count() + proposal.commandBytes();
            case PeerMessage.Transfer transfer -> bytes += PAYLOAD_BYTES + transfer.bytes();
            case PeerMessage.Repair repair -> bytes += repair.bytes();
            case PeerMessage.Application own -> bytes += own.bytes();
            case PeerMessage.Labelled labelled ->
                    bytes = LABEL_BYTES + of(group, labelled.body()).bytes();
            case PeerMessage.Routed routed -> bytes = of(group, routed.message()).bytes();
            case PeerMessage.ProposalAccepted unused -> {}
            case PeerMessage.Activity unused -> {}
            case PeerMessage.Echo unused -> {}
            case PeerMessage.VersionCheck unused -> {}
            case PeerMessage.ProposalRejected unused -> {}
            case PeerMessage.ChangeRequest unused -> {}
            case PeerMessage.ChangeResponse unused -> {}
            case PeerMessage.AppliedDigest unused -> {}
        }
        return new OutboundMessage(group, message, bytes);
    }

    private static long named(Message message) {
        return message instanceof Message.AppendEntries append ? append.entries().length() : 0;
    }
}
