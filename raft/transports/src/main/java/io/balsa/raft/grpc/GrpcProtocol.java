package io.balsa.raft.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.balsa.base.text.PrintableText;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.InboundStreams.InboundStream;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.balsa.raft.net.protocol.TransportProtocol.OutboundStream;
import io.balsa.raft.net.protocol.TransportProtocol.StreamListener;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.tls.TlsFailures;
import io.balsa.tls.netty.NettyTls;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.DecompressorRegistry;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// Frames over gRPC. Each stream is one long-lived call.
@SuppressWarnings("exports") // Only the library calls the methods of its interface.
public final class GrpcProtocol implements TransportProtocol {
    /// The flow-control window. It is fixed, because gRPC's automatic tuning costs one ping per
    /// round trip.
    private static final int WINDOW_BYTES = 4 << 20;

    private static final long IDLE_SECONDS = 30;
    private static final long GRACE_MILLIS_MAX = 200;
    private static final long CLOSE_MILLIS_MAX = 1_000;
    private static final int CALLS_PER_CONNECTION_MAX = 4;

    /// Members rarely reset a stream. A peer that does so more often is disconnected.
    private static final int RESETS_MAX = 100;

    private static final int RESETS_WINDOW_SECONDS = 10;

    /// gRPC resets a stream without a message if a frame exceeds its limit. So its limit is set
    /// above ours, and the sender of an oversized frame gets our error.
    private static final int BACKSTOP_FACTOR = 2;

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public List<String> applicationProtocols() {
        return List.of(NettyTls.HTTP_2);
    }

    @Override
    public boolean sendsHelloWithEachFrame() {
        return false;
    }

    @Override
    public Acceptor listen(
            InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams)
            throws IOException {
        var eventLoop = sockets.eventLoop();
        var connectionFilter = inboundStreams.connectionFilter(ConnectionPreface.GRPC, sockets);
        var family = sockets.family();
        var server =
                NettyServerBuilder.forAddress(family.socketOf(address))
                        .bossEventLoopGroup(eventLoop.group())
                        .workerEventLoopGroup(eventLoop.group())
                        .channelFactory(() -> {
                            var socket = family.newServerChannel();
                            socket.pipeline().addLast(connectionFilter);
                            return socket;
                        })
                        .withChildOption(ChannelOption.TCP_NODELAY, family.tcpOption())
                        .withChildOption(ChannelOption.SO_KEEPALIVE, family.tcpOption())
                        .directExecutor()
                        .decompressorRegistry(DecompressorRegistry.emptyInstance())
                        .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                        .maxRstFramesPerWindow(RESETS_MAX, RESETS_WINDOW_SECONDS)
                        .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS)
                        .flowControlWindow(WINDOW_BYTES)
                        .maxInboundMessageSize(BACKSTOP_FACTOR * sockets.limits().frameBytesMax())
                        .addService(service(inboundStreams))
                        .build();
        return new Listener(server.start());
    }

    private static ServerServiceDefinition service(InboundStreams inboundStreams) {
        return ServerServiceDefinition.builder(ConnectMethod.SERVICE)
                .addMethod(
                        ConnectMethod.SERVER,
                        (call, unused) -> new InboundCall(call, inboundStreams))
                .build();
    }

    @Override
    public OutboundStream dial(
            InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
        return new OutboundCall(channel(address, sockets), sockets.eventLoop().loop());
    }

    /// A channel for one connection attempt. gRPC's own reconnection is not used, because it cannot
    /// be configured. With TLS, gRPC verifies the host name.
    private static ManagedChannel channel(InetSocketAddress address, SocketSettings sockets) {
        var eventLoop = sockets.eventLoop();
        var connectMillis = TimeUnit.NANOSECONDS.toMillis(sockets.timing().connectNanos());
        var tls = sockets.tls();
        var family = sockets.family();
        var socket = withoutName(family.socketOf(address));
        var builder = NettyChannelBuilder.forAddress(socket);
        var secured =
                tls == null ? builder.usePlaintext() : builder.sslContext(tls.client().context());
        return secured.proxyDetector(unused -> null)
                .eventLoopGroup(eventLoop.group())
                .channelType(family.channelType(), socket.getClass())
                .overrideAuthority(
                        new PeerAddress(address.getHostString(), address.getPort()).toString())
                .directExecutor()
                .disableRetry()
                .maxTraceEvents(0)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) connectMillis)
                .withOption(ChannelOption.TCP_NODELAY, family.tcpOption())
                .withOption(ChannelOption.SO_KEEPALIVE, family.tcpOption())
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(sockets.limits().frameBytesMax())
                .build();
    }

    /// gRPC rejects an address whose host name has an underscore, but accepts such an authority.
    private static SocketAddress withoutName(SocketAddress socket) {
        return socket instanceof InetSocketAddress tcp && tcp.getHostString().contains("_")
                ? new InetSocketAddress(tcp.getAddress().getHostAddress(), tcp.getPort())
                : socket;
    }

    private record Listener(Server server) implements Acceptor {
        @Override
        public int port() {
            return server.getPort();
        }

        @Override
        public void close() {
            server.shutdown();
            try {
                if (!server.awaitTermination(GRACE_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                    server.shutdownNow().awaitTermination(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                server.shutdownNow();
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A call from another member. Runs on the event loop only.
    static final class InboundCall extends ServerCall.Listener<byte[]> implements FrameStream {
        private final ServerCall<byte[], OutboundFrame> call;
        private final InboundStream inbound;
        private boolean isClosed;

        InboundCall(ServerCall<byte[], OutboundFrame> call, InboundStreams inboundStreams) {
            this.call = call;
            var address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            this.inbound =
                    inboundStreams.receive(this, requireNonNullElse(address, "an unknown address"));
            call.sendHeaders(new Metadata());
            call.request(1);
        }

        @Override
        public void onMessage(byte[] bytes) {
            if (!isClosed) {
                inbound.onFrame(bytes);
                call.request(1);
            }
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public void write(OutboundFrame frame) {
            call.sendMessage(frame);
        }

        @Override
        public void close(CloseReason closeReason, String why) {
            isClosed = true;
            var trailers = new Metadata();
            if (closeReason == CloseReason.UNAVAILABLE) {
                trailers.put(ConnectMethod.UNAVAILABLE, "true");
            }
            call.close(status(closeReason).withDescription(why), trailers);
        }

        private static Status status(CloseReason closeReason) {
            return switch (closeReason) {
                case DONE -> Status.OK;
                case HANDSHAKE_TIMEOUT -> Status.DEADLINE_EXCEEDED;
                case HANDSHAKE_REJECTED -> Status.FAILED_PRECONDITION;
                case MALFORMED -> Status.INVALID_ARGUMENT;
                case OVERSIZE, NOT_READING -> Status.RESOURCE_EXHAUSTED;
                case REPLACED -> Status.ABORTED;
                case UNAVAILABLE -> Status.UNAVAILABLE;
            };
        }

        @Override
        public void onHalfClose() {
            inbound.close(CloseReason.DONE, "");
        }

        @Override
        public void onCancel() {
            isClosed = true;
            inbound.onEnd();
        }

        @Override
        public void onComplete() {
            isClosed = true;
            inbound.onEnd();
        }
    }

    /// A call to another member. Runs on the event loop only.
    static final class OutboundCall extends ClientCall.Listener<byte[]> implements OutboundStream {
        private final ManagedChannel channel;
        private final ClientCall<OutboundFrame, byte[]> call;
        private final EventLoop loop;
        private @Nullable StreamListener listener;
        private boolean isClosed;

        OutboundCall(ManagedChannel channel, EventLoop loop) {
            this.channel = channel;
            this.call = channel.newCall(ConnectMethod.CLIENT, CallOptions.DEFAULT);
            this.loop = loop;
        }

        @Override
        public void open(StreamListener listener) {
            this.listener = listener;
            call.start(this, new Metadata());
            call.request(1);
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public void write(OutboundFrame frame) {
            call.sendMessage(frame);
        }

        @Override
        public void onMessage(byte[] bytes) {
            confined(() -> {
                if (!isClosed) {
                    owner().onFrame(bytes);
                    call.request(1);
                }
            });
        }

        @Override
        public void onReady() {
            confined(() -> owner().onReady());
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            confined(() -> owner().onClosed(disconnect(status, trailers)));
        }

        private StreamListener owner() {
            return requireNonNull(listener);
        }

        @Override
        public void close(CloseReason closeReason, String why) {
            isClosed = true;
            call.cancel(why, null);
            channel.shutdownNow();
        }

        /// gRPC does not guarantee that it calls on the event loop.
        private void confined(Runnable task) {
            if (loop.inEventLoop()) {
                task.run();
                return;
            }
            try {
                loop.execute(task);
            } catch (RejectedExecutionException ignored) {
                // The transport was closed.
            }
        }

        private static Disconnect disconnect(Status status, Metadata trailers) {
            var cause = status.getCause();
            if (cause != null
                    && (cause.getMessage() != null || TlsFailures.explain(cause).isPresent())) {
                var failure = Disconnect.of(cause);
                return new Disconnect(failure.kind(), PrintableText.brief(failure.reason()));
            }
            var reason =
                    PrintableText.brief(
                            Objects.requireNonNullElse(
                                    status.getDescription(), status.getCode().toString()));
            if (ConnectionPreface.isMismatch(reason)) {
                return Disconnect.rejection(reason); // gRPC reports any GOAWAY as UNAVAILABLE.
            }
            var isUnavailable = trailers.containsKey(ConnectMethod.UNAVAILABLE);
            return status.getCode() == Status.Code.UNAVAILABLE && !isUnavailable
                    ? Disconnect.network(reason)
                    : Disconnect.announced(isUnavailable, reason);
        }
    }
}
