package io.balsa.server.net.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.net.limit.ClientConnection;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/// Closes an HTTP/2 connection before it is served, in a way that lets the client read the reason.
/// It sends a `GOAWAY` that gRPC clients report as `RESOURCE_EXHAUSTED`. The frame claims to have
/// seen all streams, because clients would retry unseen ones immediately.
public final class GrpcRejection {
    /// How long the client has to read the reason.
    private static final long LINGER_SECONDS = 1;

    private GrpcRejection() {}

    public static void send(ChannelHandlerContext context, ClientConnection client, String why) {
        var reason = why.getBytes(UTF_8);
        var out = context.alloc().buffer();
        // A server begins with its settings, which may be empty (RFC 9113 §3.4).
        Http2CodecUtil.writeFrameHeader(out, 0, Http2FrameTypes.SETTINGS, new Http2Flags(), 0);
        Http2CodecUtil.writeFrameHeader(
                out,
                2 * Integer.BYTES + reason.length,
                Http2FrameTypes.GO_AWAY,
                new Http2Flags(),
                0);
        out.writeInt(Integer.MAX_VALUE)
                .writeInt((int) Http2Error.ENHANCE_YOUR_CALM.code())
                .writeBytes(reason);
        var _ = context.writeAndFlush(out).addListener(_ -> client.shutDownOutput());
        var _ = client.throttle().disconnectAfter(SECONDS.toNanos(LINGER_SECONDS));
    }
}
