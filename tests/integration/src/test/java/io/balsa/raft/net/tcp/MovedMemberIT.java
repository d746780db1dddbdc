package io.balsa.raft.net.tcp;

import static io.balsa.raft.testkit.contract.Polling.until;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

@Timeout(120)
class MovedMemberIT {
    private static final MemberId LEADER = MemberId.of(1);
    private static final MemberId BEHIND = MemberId.of(2);

    /// It learns of the move from the leader's log, which it gets only if it can respond.
    @Test
    void aMemberWithAnOlderLogRespondsToALeaderThatHasMoved() throws IOException {
        try (var leader = open(LEADER);
                var behind = open(BEHIND)) {
            var responses = new Mailbox();
            var link = behind.join(GroupId.FIRST, new Mailbox());
            link.members(new TreeMap<>(Map.of(LEADER, "127.0.0.1:1")));

            leader.join(GroupId.FIRST, responses)
                    .members(new TreeMap<>(Map.of(LEADER, at(leader), BEHIND, at(behind))));

            until(
                    "a response",
                    () -> {
                        link.send(LEADER, ExampleMessages.heartbeat(5));
                        return responses.hasMessage(ExampleMessages.heartbeat(5));
                    });
        }
    }

    private static String at(SocketTransport member) {
        return "127.0.0.1:" + member.port();
    }

    private static SocketTransport open(MemberId member) throws IOException {
        return SocketTransport.open(
                new TcpProtocol(),
                new Identity(TcpNetwork.CLUSTER, member),
                PeerAddress.parse("127.0.0.1:0"),
                Map.of(),
                TransportOptions.DEFAULT);
    }
}
