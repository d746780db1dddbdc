package io.balsa.raft.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpObject;
import io.netty.util.ReferenceCountUtil;

import org.junit.jupiter.api.Test;

class RequestDecoderTest {
    /// The body contains bytes that look like a second header line, as frames often do: in Protobuf
    /// they begin a field of 32 bytes.
    private static final String REQUEST =
            "POST /raft/vote HTTP/1.1\r\nHost: here\r\nContent-Length: 5\r\n\r\n1\n 23";

    @Test
    void readsTheSameWhereverARequestIsCutInTwo() {
        for (var cut = 0; cut <= REQUEST.length(); cut++) {
            var channel = new EmbeddedChannel(new RequestDecoder(4 << 10));
            channel.writeInbound(Unpooled.copiedBuffer(REQUEST.substring(0, cut), US_ASCII));
            channel.writeInbound(Unpooled.copiedBuffer(REQUEST.substring(cut), US_ASCII));

            for (HttpObject part; (part = channel.readInbound()) != null; ) {
                assertThat(part.decoderResult().isSuccess()).as("cut at %d", cut).isTrue();
                ReferenceCountUtil.release(part);
            }
            assertThat(channel.finish()).isFalse();
        }
    }
}
