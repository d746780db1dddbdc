package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;

/// Checks how rejected votes are counted. With pre-vote they are rare, so the test uses a member
/// that missed an election.
class RejectedVotesTest {
    private static final MemberId CANDIDATE = MemberId.of(9);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void areCounted() {
        var server = members.alone();
        var earlier = server.state().term() - 1;
        assertThat(earlier).isPositive();
        assertThat(rejected(server)).isZero();
        var request = new Message.RequestVote(earlier, EntryId.NONE, false);
        var label = new PeerMessage.Label(Charter.NO_IDENTITY, Charter.VERSION, 0);
        var transport =
                members.cluster()
                        .peers()
                        .transport(CANDIDATE, members.client().process().control());
        transport
                .join(server.group(), new Mailbox())
                .send(
                        server.id(),
                        new PeerMessage.Labelled(
                                label, new PeerMessage.Protocol(request, List.of())));
        members.advance(Duration.ofSeconds(1));

        assertThat(rejected(server)).isEqualTo(1);
    }

    private double rejected(SimulatedServer server) {
        var start = "raft_vote_requests_total{granted=\"false\"";
        return http.get(server, "/metrics")
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
