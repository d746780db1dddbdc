package io.balsa.server.port.limit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;

import org.junit.jupiter.api.Test;

class ReadThrottleTest {
    private final ReadThrottle.Pauses pauses = new ReadThrottle.Pauses();

    @Test
    void occasionalPenaltiesAreFree() {
        var connection = connect("a");
        for (var i = 0; i < 100; i++) {
            connection.throttle().penalize(1);
            assertThat(connection.isReadAfter(0)).isTrue();
            connection.isReadAfter(500);
        }
    }

    @Test
    void pausesGrowWithThePausedConnectionsOfTheSameOwnerOnly() {
        var first = connect("a");
        var second = connect("a");
        var other = connect("b");
        first.throttle().penalize(32 + 10);
        second.throttle().penalize(32 + 10);
        other.throttle().penalize(32 + 10);

        assertThat(first.isReadAfter(9)).isFalse();
        assertThat(first.isReadAfter(1)).isTrue();
        assertThat(other.isReadAfter(10)).isTrue();
        assertThat(second.isReadAfter(19)).isFalse();
        assertThat(second.isReadAfter(1)).isTrue();
    }

    @Test
    void theEndOfAPauseDoesNotOverruleTheProtocol() {
        var connection = connect("a");
        connection.throttle().penalize(100);
        connection.throttle().setReading(false);

        assertThat(connection.isReadAfter(1_000)).isFalse();
    }

    @Test
    void dropsTheBacklogOfAClientThatDisconnectsDuringAPause() {
        var connection = connect("a");
        connection.throttle().penalize(100);
        for (var i = 0; i < 5; i++) {
            connection.channel().writeInbound(Unpooled.EMPTY_BUFFER);
        }

        assertThat(connection.channel().isOpen()).isFalse();
    }

    private Connection connect(String owner) {
        var clock = Ticker.newMockTicker(); // All begin at the same time.
        var channel = EmbeddedChannel.builder().ticker(clock).build();
        var throttle = new ReadThrottle(pauses, owner);
        channel.pipeline().addFirst(throttle);
        return new Connection(channel, clock, throttle);
    }

    private record Connection(EmbeddedChannel channel, MockTicker clock, ReadThrottle throttle) {
        boolean isReadAfter(long millis) {
            clock.advance(millis, MILLISECONDS);
            channel.runPendingTasks();
            return channel.config().isAutoRead();
        }
    }
}
