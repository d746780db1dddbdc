package io.balsa.server.net;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.limit.InputMemory;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Decides which handler serves a new connection: gRPC's own, or ours for HTTP/1.1.
///
/// This implements gRPC's protocol negotiator, an internal interface of grpc-netty. No other class
/// uses it. docs/decisions/0006-server-stack.md explains why we do.
final class ProtocolChoice implements ProtocolNegotiator {
    private static final String DECODER = "http-decoder";
    private static final String ENCODER = "http-encoder";

    /// This many connections over the limit get an error message. Further ones are closed
    /// immediately, because each holds a file descriptor until its protocol is known.
    private static final int REJECTED_WITH_MESSAGE_MAX = 32;

    /// This many streams per connection may outlive their calls without being charged. Every client
    /// has a few, until it has read their status.
    private static final int ENDING_STREAMS_MAX = 8;

    private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
    private final HttpHandler handler;
    private final ClientPortLimits limits;
    private final ClientConnection.Shared shared;
    private final PortMemory memory;
    private final CallCounts calls;
    private final ClientPort.Listener listener;

    ProtocolChoice(
            ClientPort.Listener listener,
            ClientPortLimits limits,
            ClientConnection.Shared shared,
            CallCounts calls) {
        this.handler = listener.handlers().http();
        this.limits = limits;
        this.shared = shared;
        this.memory = shared.memory();
        this.calls = calls;
        this.listener = listener;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new Chooser(grpc);
    }

    @Override
    public AsciiString scheme() {
        return plaintext.scheme();
    }

    @Override
    public void close() {
        plaintext.close();
    }

    /// The first handler of a connection. It waits for enough bytes, adds the handlers for their
    /// protocol, and removes itself. The next handler then gets everything that has arrived.
    private final class Chooser extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler grpc;
        private @Nullable Object negotiation;
        private @Nullable ClientConnection client;
        private boolean tooMany;
        private boolean isPlaintext;
        private boolean isRejected;

        Chooser(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            var connections = shared.sockets();
            var count = connections.incrementAndGet();
            context.channel().closeFuture().addListener(_ -> connections.decrementAndGet());
            if (count > limits.connectionsMax() + REJECTED_WITH_MESSAGE_MAX) {
                var _ = context.close();
                return;
            }
            client = new ClientConnection(context.channel(), shared);
            tooMany = !client.isAdmitted();
            var tls = listener.tls();
            if (tls != null) {
                var gate = new TlsDetector(tls, limits.timeouts().handshakeTimeoutNanos());
                context.pipeline().addBefore(context.name(), null, gate);
            }
        }

        /// Holds back gRPC's negotiation event until the protocol is known.
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof TlsDetector.Plaintext) {
                isPlaintext = true;
            } else if (negotiation == null) {
                negotiation = event;
            } else {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (isRejected) {
                in.skipBytes(in.readableBytes());
                return;
            }
            var first = DetectedProtocol.of(in);
            if (isPlaintext && !listener.isTlsOptional()) {
                reject(context, in, "this port requires TLS: use https://");
                return;
            }
            switch (first) {
                case UNDECIDED -> {}
                case HTTP2 -> serveGrpc(context, in);
                case HTTP1 -> serveHttp(context, tooMany ? tooManyConnections() : null);
                case TLS -> reject(context, in, "this port serves plaintext, not TLS");
                case GARBAGE -> reject(context, in, "neither HTTP/1.1 nor HTTP/2");
            }
        }

        private void serveGrpc(ChannelHandlerContext context, ByteBuf in) {
            if (tooMany) {
                in.skipBytes(in.readableBytes());
                isRejected = true;
                handler.rejected(tooManyConnections());
                GrpcRejection.send(context, tooManyMessage());
                return;
            }
            context.pipeline().addAfter(context.name(), null, plaintext.newHandler(grpc));
            context.pipeline().addAfter(context.name(), null, new WriteCoalescer());
            var connection = limitGrpc(context, requireNonNull(client));
            var event = (ProtocolNegotiationEvent) requireNonNull(negotiation);
            var known = InternalProtocolNegotiationEvent.getAttributes(event).toBuilder();
            known.set(GrpcConnection.KEY, connection);
            known.set(FrameWriter.KEY, new FrameWriter(context.channel(), grpc, memory, calls));
            TlsPipeline.describe(context.pipeline(), known);
            context.fireUserEventTriggered(
                    InternalProtocolNegotiationEvent.withAttributes(event, known.build()));
            context.pipeline().remove(this);
        }

        private GrpcConnection limitGrpc(ChannelHandlerContext context, ClientConnection client) {
            var connection = new GrpcConnection(context.executor(), limits, client);
            var streams = grpc.connection();
            streams.addListener(
                    new Http2ConnectionAdapter() {
                        @Override
                        public void onStreamActive(Http2Stream stream) {
                            connection.onStream();
                        }
                    });
            var inputs =
                    new InputMemory(
                            context.channel(),
                            client::inputs,
                            () ->
                                    Math.max(
                                            0,
                                            streams.numActiveStreams()
                                                    - connection.admittedCalls()
                                                    - ENDING_STREAMS_MAX),
                            () -> {
                                handler.rejected(HttpResponse.error(503, memory.inputsFull()));
                                client.throttle().disconnect();
                            });
            grpc.setCumulator(inputs);
            context.pipeline().addLast(new MemoryWatch(connection, inputs));
            return connection;
        }

        private void serveHttp(ChannelHandlerContext context, @Nullable HttpResponse rejection) {
            if (context.channel().config() instanceof EpollSocketChannelConfig socket) {
                // In seconds. An idle stream has no other way to detect a dead client.
                socket.setTcpKeepIdle(60).setTcpKeepIntvl(15).setTcpKeepCnt(4);
            }
            var pipeline = context.pipeline();
            var decoder = new RequestDecoder(limits.httpHeadBytesMax());
            pipeline.addAfter(context.name(), DECODER, decoder);
            pipeline.addAfter(DECODER, ENCODER, new HttpResponseEncoder());
            var connection =
                    new Http11Connection(
                            handler, limits, requireNonNull(client), decoder, rejection);
            pipeline.addAfter(ENCODER, null, connection);
            pipeline.addLast(new GrpcCommandHandler());
            pipeline.remove(this);
        }

        private void reject(ChannelHandlerContext context, ByteBuf in, String why) {
            in.skipBytes(in.readableBytes());
            serveHttp(context, HttpResponse.error(400, why));
        }

        private HttpResponse tooManyConnections() {
            return HttpResponse.error(503, tooManyMessage());
        }

        private String tooManyMessage() {
            return "too many connections, limits.connections_max is %d: use another member"
                    .formatted(limits.connectionsMax());
        }
    }

    /// Updates the memory accounting of a gRPC connection.
    private final class MemoryWatch extends ChannelInboundHandlerAdapter {
        private final GrpcConnection connection;
        private final InputMemory inputs;

        MemoryWatch(GrpcConnection connection, InputMemory inputs) {
            this.connection = connection;
            this.inputs = inputs;
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            connection.onReadComplete();
            inputs.onReadComplete();
            context.fireChannelReadComplete();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            memory.checkOutOfMemory(failure);
            context.fireExceptionCaught(failure);
        }
    }
}
