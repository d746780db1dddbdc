package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Message;
import io.balsa.raft.node.GroupId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.raft.transport.tcp.TcpProtocol;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.startup.ClusterId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Checks how rejected votes are counted. With pre-vote they are rare, so the test uses a member
/// that missed an election.
class RejectedVotesIT {
    private static final MemberId VOTER = MemberId.of(1);
    private static final MemberId CANDIDATE = MemberId.of(9);

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void areCounted() throws Exception {
        var server = members.alone();
        var earlier = server.state().term() - 1;
        assertThat(earlier).isPositive();
        assertThat(rejected(server)).isZero();
        var request = new Message.RequestVote(earlier, EntryId.NONE, false);
        var addresses = Map.of(VOTER, server.peerAddress().peerAddress());
        var here = PeerAddress.parse("127.0.0.1:0");
        try (var transport =
                SocketTransport.open(
                        new TcpProtocol(),
                        new Identity(cluster(), CANDIDATE),
                        here,
                        addresses,
                        TransportOptions.DEFAULT)) {
            var link = transport.join(GroupId.FIRST, new Mailbox());

            TestMembers.await(() -> {
                link.send(VOTER, new PeerMessage.Protocol(request, List.of()));
                return rejected(server) > 0;
            });
        }
    }

    /// The id of a cluster with the configuration that tests use for a single member.
    private static long cluster() throws Exception {
        return ClusterId.of(ConfigReader.withoutFile(TestMembers.settings(Path.of("data"))));
    }

    private double rejected(Server server) {
        var start = "raft_vote_requests_total{granted=\"false\"";
        try {
            return http.get(server, "/metrics")
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }
}
