package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.message.OutboundMessage;
import io.balsa.raft.net.socket.TrafficSender.SendQueue;
import io.balsa.raft.net.socket.TrafficSender.SendQueue.Verdict;
import io.balsa.raft.testkit.contract.ExampleMessages;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SendQueueTest {
    private final SendQueue queue = new SendQueue(new TransportLimits(250, 1_000, 5, 500, 1));

    @BeforeEach
    void open() {
        queue.open();
    }

    @Test
    void givesOutAFrameFullAtATimeInOrder() {
        for (int i = 0; i < 3; i++) {
            queue.offer(message(i, 100));
        }

        assertThat(queue.take()).containsExactly(message(0, 100), message(1, 100));
        assertThat(queue.take()).containsExactly(message(2, 100));
        assertThat(queue.take()).isEmpty();
    }

    @Test
    void givesOutALargeMessageAlone() {
        queue.offer(message(0, 10));
        queue.offer(message(1, 400));
        queue.offer(message(2, 10));

        assertThat(queue.take()).containsExactly(message(0, 10));
        assertThat(queue.take()).containsExactly(message(1, 400));
    }

    @Test
    void acceptsAnOversizedMessageWhenEmpty() {
        assertThat(queue.offer(message(0, 9_000))).isEqualTo(Verdict.QUEUED);
    }

    @Test
    void reportsOnceThatItIsFullOfMessages() {
        for (int i = 0; i < 5; i++) {
            assertThat(queue.offer(message(i, 10))).isEqualTo(Verdict.QUEUED);
        }
        assertThat(queue.offer(message(5, 10))).isEqualTo(Verdict.FULL_NOW);
        assertThat(queue.offer(message(6, 10))).isEqualTo(Verdict.DROPPED);
    }

    @Test
    void reportsAgainThatItIsFullOnceItHasBeenEmpty() {
        queue.offer(message(0, 400));
        assertThat(queue.offer(message(1, 200))).isEqualTo(Verdict.FULL_NOW);

        queue.take();

        assertThat(queue.offer(message(2, 400))).isEqualTo(Verdict.QUEUED);
        assertThat(queue.offer(message(3, 200))).isEqualTo(Verdict.FULL_NOW);
    }

    @Test
    void dropsEverythingWhileItIsShut() {
        queue.offer(message(0, 10));

        assertThat(queue.shut()).isEqualTo(1);

        assertThat(queue.offer(message(1, 10))).isEqualTo(Verdict.DROPPED);
        queue.open();
        assertThat(queue.take()).isEmpty();
    }

    private static OutboundMessage message(long stamp, long bytes) {
        return new OutboundMessage(GroupId.FIRST, ExampleMessages.appended(stamp), bytes);
    }
}
