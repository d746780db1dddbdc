package io.balsa.raft.http;

import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector;
import io.balsa.raft.net.protocol.ListeningSocket;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.tls.netty.NettyTls;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseEncoder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/// Frames over HTTP/1.1 (RFC 9112). Each stream is a connection, and each frame a request.
@SuppressWarnings("exports") // Only the library calls the methods of its interface.
public final class HttpProtocol implements TransportProtocol {
    private static final int HEAD_BYTES_MAX = 4 << 10;

    @Override
    public String name() {
        return "http";
    }

    @Override
    public List<String> applicationProtocols() {
        return List.of(NettyTls.HTTP_1_1);
    }

    /// A proxy may send requests of several members over one connection.
    @Override
    public boolean sendsHelloWithEachFrame() {
        return true;
    }

    @Override
    public Acceptor listen(
            InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams)
            throws IOException {
        var bytesMax = sockets.limits().frameBytesMax();
        return ListeningSocket.open(
                address,
                sockets,
                inboundStreams.connectionFilter(new HttpDetector(), sockets),
                accepted ->
                        accepted.pipeline()
                                .addLast(new RequestDecoder(HEAD_BYTES_MAX))
                                .addLast(new HttpResponseEncoder())
                                .addLast(new InboundRequests(accepted, inboundStreams, bytesMax)));
    }

    @Override
    public OutboundStream dial(
            InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
        return new OutboundRequests(address, traffic, sockets);
    }

    /// Accepts every connection that begins with an HTTP method, so that errors can be reported in
    /// HTTP.
    static final class HttpDetector implements ProtocolDetector {
        @Override
        public Verdict detect(ByteBuf received) {
            var verdict = ConnectionPreface.HTTP.detectMember(received);
            if (verdict != null) {
                return verdict;
            }
            var first = received.getByte(received.readerIndex());
            return first >= 'A' && first <= 'Z'
                    ? new Verdict.Accepted()
                    : ConnectionPreface.HTTP.detect(received);
        }
    }

    /// The path for each kind of traffic.
    static final class RequestPaths {
        /// A binary protobuf frame, as described in `transport.proto`.
        static final String CONTENT_TYPE = "application/vnd.balsa.raft-frame";

        private RequestPaths() {}

        static String path(TrafficKind traffic) {
            return switch (traffic) {
                case LEADERSHIP -> "/raft/vote";
                case REPLICATION -> "/raft/append";
                case SNAPSHOT -> "/raft/snapshot";
            };
        }

        static @Nullable TrafficKind traffic(String path) {
            for (var traffic : TrafficKind.values()) {
                if (path(traffic).equals(path)) {
                    return traffic;
                }
            }
            return null;
        }
    }
}
