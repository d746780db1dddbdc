package io.balsa.raft.net.tcp;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.testkit.contract.NetworkFaultsContract;
import io.balsa.raft.testkit.network.LoopbackNetwork;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.Test;

class TcpFaultsIT extends NetworkFaultsContract {
    @Override
    protected LoopbackNetwork<?> network(long pingMillis, int pingsMissedMax) {
        return new TcpNetwork(TcpNetwork.timing(pingMillis, pingsMissedMax)).loopback();
    }

    @Test
    void anAttemptThatHangsDoesNotBlockTheNext() throws Exception {
        var millis = MILLISECONDS.toNanos(1);
        var timing = new TransportTiming(HOURS.toNanos(1), 50 * millis, 8, millis, 100 * millis);
        var one = MemberId.of(1);
        var two = MemberId.of(2);
        var sender = new Mailbox();
        var mailbox = new Mailbox();
        try (var network = new TcpNetwork(timing).loopback()) {
            var proxy = network.proxy(one, two);
            proxy.stallAfter(-1);
            network.open(two).join(GroupId.FIRST, mailbox);
            var link = network.open(one).join(GroupId.FIRST, sender);
            until("all attempts hang", () -> proxy.stalls() >= TrafficKind.values().length);

            proxy.heal();

            until(
                    "a message arrives",
                    () -> {
                        link.send(two, ExampleMessages.heartbeat(1));
                        return mailbox.hasMessage(ExampleMessages.heartbeat(1));
                    });
            assertThat(sender.unreachable()).as("attempts that have ended").doesNotContain(two);
        }
    }
}
