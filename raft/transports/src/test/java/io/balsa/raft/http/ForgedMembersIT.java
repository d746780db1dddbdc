package io.balsa.raft.http;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;

/// Checks that forged senders cost a member little memory and few log lines, although it responds
/// to each of them.
class ForgedMembersIT {
    private static final int FORGED = 1_000;

    @RegisterExtension final CapturedLog log = new CapturedLog(SocketTransport.class);

    @Test
    void fillNeitherLogNorMemory() throws IOException {
        var mailbox = new Mailbox();
        try (var one =
                TransportKind.HTTP.open(
                        new Identity(1, MemberId.of(1)), Map.of(), TransportOptions.DEFAULT)) {
            var link = one.join(GroupId.FIRST, mailbox);
            for (var id = 2; id <= FORGED; id++) {
                link.send(MemberId.of(id), ExampleMessages.heartbeat(5));
            }

            until("the first are unreachable", () -> !mailbox.unreachable().isEmpty());
            assertThat(new HashSet<>(mailbox.unreachable())).hasSizeLessThan(100);
            log.await("whose address is not known");
            assertThat(log.with("whose address is not known")).hasSize(1);
        }
    }
}
