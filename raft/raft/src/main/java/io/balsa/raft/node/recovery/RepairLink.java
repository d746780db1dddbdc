package io.balsa.raft.node.recovery;

import io.balsa.raft.core.Charter;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Label;
import io.balsa.raft.net.RepairMessage;

import java.util.function.BiConsumer;

/// Sends [RepairMessage]s, which bypass the node that would label them.
///
/// @param identity that of the group, or [Charter#NO_IDENTITY] if it is not known
public record RepairLink(long identity, BiConsumer<MemberId, PeerMessage> link) {
    void send(MemberId to, RepairMessage message) {
        var label = new Label(identity, Charter.VERSION, 0);
        link.accept(to, new PeerMessage.Labelled(label, new PeerMessage.Repair(message)));
    }

    boolean isForeign(PeerMessage message) {
        return Label.of(message).isForeignTo(identity);
    }
}
