package io.balsa.raft.testkit.contract;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.testkit.network.TransportNetwork;

import java.util.function.BooleanSupplier;

/// Creates a network for each test, and helps to wait for messages that may be lost.
public abstract class TransportFixture {
    static final GroupId FIRST = GroupId.FIRST;
    static final GroupId SECOND = new GroupId(2);

    protected static final MemberId ONE = MemberId.of(1);
    protected static final MemberId TWO = MemberId.of(2);
    protected static final MemberId THREE = MemberId.of(3);

    /// The network of this test.
    protected abstract TransportNetwork network();

    /// The size of a payload that is too large to send.
    protected abstract int oversizeBytes();

    /// Waits until `condition` is true. A simulation advances its time instead.
    protected void await(String what, BooleanSupplier condition) {
        Polling.until(what, condition);
    }

    /// Sends `message` repeatedly until it is in `mailbox`, which belongs to the member `to`.
    final void deliver(Link link, PeerMessage message, MemberId to, Mailbox mailbox) {
        await(message.toString(), () -> mailbox.hasMessage(message) || sent(link, to, message));
    }

    final void sendUntil(String what, Link link, MemberId to, BooleanSupplier condition) {
        var message = ExampleMessages.appended(-1);
        await(what, () -> condition.getAsBoolean() || sent(link, to, message));
    }

    private static boolean sent(Link link, MemberId to, PeerMessage message) {
        link.send(to, message);
        return false;
    }
}
