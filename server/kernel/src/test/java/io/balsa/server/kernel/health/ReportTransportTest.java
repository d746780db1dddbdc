package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage.SnapshotProbe;
import io.balsa.raft.testkit.network.Mailbox;
import io.balsa.raft.testkit.network.Mailbox.Mail;
import io.balsa.raft.testkit.network.MemoryNetwork;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.TreeMap;

class ReportTransportTest {
    private static final MemberId SELF = MemberId.of(1);

    private final MemoryNetwork network = new MemoryNetwork();

    /// A late message of a leader that has died would delay the election of the next.
    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void aRefusedMessageIsOfferedAgainOnlyWithItsSendersNext(int sender, boolean isOffered) {
        var node = new Mailbox();
        var transport = new ReportTransport(network.open(SELF));
        transport.join(GroupId.FIRST, node);
        transport.admit(_ -> false);
        var refused = send(2, 1);

        transport.admit(_ -> true);
        var next = send(sender, 2);

        assertThat(node.mail()).endsWith(next);
        assertThat(node.mail().contains(refused)).isEqualTo(isOffered);
    }

    private Mail send(int from, long term) {
        var mail = new Mail(MemberId.of(from), new SnapshotProbe(term));
        try (var link = network.open(mail.from()).join(GroupId.FIRST, new Mailbox())) {
            link.members(new TreeMap<>(Map.of(SELF, MemoryNetwork.address(SELF))));
            link.send(SELF, mail.message());
        }
        return mail;
    }
}
