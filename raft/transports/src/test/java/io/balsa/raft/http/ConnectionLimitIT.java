package io.balsa.raft.http;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Checks that members can connect while a non-member opens as many connections as the port allows,
/// and reopens each that is closed.
@Timeout(120)
class ConnectionLimitIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final int PLACES = 16;

    /// Timeouts so long that no connection is closed for being silent.
    private static final TransportOptions OPTIONS =
            new TransportOptions(
                    new TransportLimits(32 << 10, 512 << 10, 4_096, 8 << 20, PLACES),
                    new TransportTiming(
                            TimeUnit.MINUTES.toNanos(5),
                            TimeUnit.MILLISECONDS.toNanos(250),
                            8,
                            TimeUnit.MILLISECONDS.toNanos(5),
                            TimeUnit.MILLISECONDS.toNanos(100)),
                    null);

    @ParameterizedTest
    @EnumSource
    void membersGetAndKeepTheirConnections(TransportKind carrier) throws IOException {
        var mailbox = new Mailbox();
        var idle = new ArrayList<Socket>();
        try (var two =
                carrier.open(
                        new Identity(1, TWO),
                        Map.of(ONE, new PeerAddress("127.0.0.1", 1)),
                        OPTIONS)) {
            two.join(GroupId.FIRST, mailbox);
            fill(idle, two.port());
            var there = Map.of(TWO, new PeerAddress("127.0.0.1", two.port()));
            try (var one = carrier.open(new Identity(1, ONE), there, OPTIONS)) {
                var back = new Mailbox();
                var link = one.join(GroupId.FIRST, back);
                until(
                        "heartbeat",
                        () -> {
                            link.send(TWO, ExampleMessages.heartbeat(5));
                            return mailbox.hasMessage(ExampleMessages.heartbeat(5));
                        });
                back.clear();

                fill(idle, two.port());

                link.send(TWO, ExampleMessages.heartbeat(6));
                until("the next one", () -> mailbox.hasMessage(ExampleMessages.heartbeat(6)));
                assertThat(back.unreachable()).isEmpty();
            }
        } finally {
            for (var socket : idle) {
                socket.close();
            }
        }
    }

    private static void fill(List<Socket> idle, int port) throws IOException {
        for (var place = 0; place < 2 * PLACES; place++) {
            idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
    }
}
