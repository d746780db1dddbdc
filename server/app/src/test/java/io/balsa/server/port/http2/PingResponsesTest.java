package io.balsa.server.port.http2;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2CodecUtil;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class PingResponsesTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private PingResponses pings;
    private long sentBytes;

    @BeforeEach
    void acknowledgeTheFirstAtOnce() {
        channel.freezeTime();
        var context = channel.pipeline().firstContext();
        pings = new PingResponses(new DefaultHttp2FrameWriter(), context, () -> sentBytes);
        pings.onPing(1, true);
        assertThat(acknowledged()).containsExactly(1L);
    }

    @Test
    void delaysTheNextWhileLittleIsSent() {
        pings.onPing(2, true);
        channel.advanceTimeBy(99, MILLISECONDS);
        assertThat(acknowledged()).isEmpty();

        channel.advanceTimeBy(1, MILLISECONDS);
        assertThat(acknowledged()).containsExactly(2L);
    }

    @Test
    void delaysNoneThatMayWidenTheWindowOrFollowsNoData() {
        pings.onPing(2, false);
        sentBytes = 64 << 10;
        pings.onPing(3, true);

        assertThat(acknowledged()).containsExactly(2L, 3L);
    }

    @Test
    void holdsOneAtMostAndKeepsTheOrder() {
        pings.onPing(2, true);
        pings.onPing(3, true);
        assertThat(acknowledged()).containsExactly(2L, 3L);

        channel.advanceTimeBy(100, MILLISECONDS);
        assertThat(acknowledged()).isEmpty();
    }

    private List<Long> acknowledged() {
        channel.runPendingTasks();
        channel.flush();
        var all = new ArrayList<Long>();
        for (ByteBuf frame; (frame = channel.readOutbound()) != null; frame.release()) {
            all.add(frame.getLong(Http2CodecUtil.FRAME_HEADER_LENGTH));
        }
        return all;
    }
}
