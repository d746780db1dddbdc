package io.balsa.raft.net.tcp;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.contract.TransportContract;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.testkit.network.TransportNetwork;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;

class TcpTransportContractIT extends TransportContract {
    private final TcpNetwork network = new TcpNetwork(TcpNetwork.timing(250, 8));

    @Override
    protected TransportNetwork network() {
        return network.loopback();
    }

    @Override
    protected int oversizeBytes() {
        return TcpNetwork.LIMITS.frameBytesMax();
    }

    /// A transport dials when it is opened, and may fail before any group has joined.
    @Test
    void reportsOngoingOutagesToAGroupThatJoinsLater() {
        var transport = network().open(MemberId.of(1));
        var two = MemberId.of(2);
        var early = new Mailbox();
        transport.join(GroupId.FIRST, early);
        await("the first group knows", () -> early.unreachable().contains(two));

        for (var group = 2; group <= 20; group++) {
            var late = new Mailbox();
            transport.join(new GroupId(group), late);
            await("a later group knows", () -> late.unreachable().contains(two));
        }
    }

    @AfterEach
    void close() throws IOException {
        network.close();
    }
}
