package io.balsa.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.Test;

class WriteCoalescerTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new WriteCoalescer());

    @Test
    void joinsSmallWritesAndKeepsTheirOrderAroundALargeOne() {
        var large = "x".repeat(5_000);
        var first = channel.write(bytes("a"));
        var _ = channel.write(bytes("b"));
        var _ = channel.write(bytes(large));
        var last = channel.write(bytes("c"));
        assertThat(first.isDone()).isFalse();

        channel.flush();

        assertThat(next()).isEqualTo("ab");
        assertThat(next()).isEqualTo(large);
        assertThat(next()).isEqualTo("c");
        assertThat(first.isSuccess() && last.isSuccess()).isTrue();
    }

    /// Otherwise a client that does not read could fill the heap.
    @Test
    void letsTheChannelSeeHowMuchWaits() {
        for (var i = 0; i < 1_000; i++) {
            var _ = channel.write(bytes("x".repeat(100)));
        }

        assertThat(channel.isWritable()).isFalse();
        channel.finishAndReleaseAll();
    }

    @Test
    void failsAndReleasesWhatWasNotFlushedWhenTheConnectionEnds() {
        var buffer = bytes("a");
        var written = channel.write(buffer);

        var _ = channel.pipeline().close();
        channel.runPendingTasks();

        assertThat(written.cause()).isNotNull();
        assertThat(buffer.refCnt()).isZero();
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, US_ASCII);
    }

    private String next() {
        ByteBuf sent = channel.readOutbound();
        var text = sent.toString(US_ASCII);
        sent.release();
        return text;
    }
}
