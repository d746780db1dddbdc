package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.transport.protocol.SocketFamily;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.service.request.CallClassifier;
import io.balsa.tls.netty.NettyTls;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/// The client port: listening sockets that each serve gRPC services and an [HttpHandler]. All of
/// them share the event loops and the limits.
///
/// With TLS, clients that offer both HTTP/1.1 and HTTP/2 in ALPN get HTTP/1.1. gRPC clients offer
/// only HTTP/2.
///
/// The services and the handler are called on event loops, so they must not block. They may respond
/// from any thread.
public final class ClientPort implements AutoCloseable {
    /// The protocols to offer in ALPN, in order of preference.
    public static final List<String> PROTOCOLS = List.of(NettyTls.HTTP_1_1, NettyTls.HTTP_2);

    private static final int ACCEPT_BACKLOG_MAX = 1024;

    /// The flow-control window: what a connection may send before a service reads it. [CallMemory]
    /// does not count these bytes, and gRPC would let the window grow to 8 MiB.
    private static final int WINDOW_BYTES = 1 << 20;

    /// A client may cancel all its calls twice within this window. More resets are treated as a
    /// rapid-reset attack.
    private static final int RESETS_WINDOW_SECONDS = 10;

    /// How long to wait for connections to close after a forced shutdown.
    private static final long FORCED_CLOSE_NANOS = SECONDS.toNanos(1);

    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final EventLoops loops = EventLoops.start(threads());
    private final ClientPortLimits limits;
    private final ClientConnection.Shared shared;
    private final CompletableFuture<Throwable> failure;
    private final CallCounts calls;
    private final AtomicBoolean isClosing = new AtomicBoolean();

    /// What a listener serves.
    public record Handlers(List<? extends BindableService> grpc, HttpHandler http) {}

    /// A socket to listen on.
    ///
    /// @param address of a TCP port, where 0 selects a free one, or a [SocketFamily#socketFile]
    /// @param tls null for plaintext
    /// @param isTlsOptional whether to serve plaintext as well as TLS
    public record Listener(
            SocketAddress address,
            Handlers handlers,
            @Nullable NettyTls tls,
            boolean isTlsOptional) {}

    /// Starts the event loops of a port that has no listeners yet.
    ///
    /// @param classifier decides whose share of the limits a request uses
    /// @param calls counts its gRPC calls
    public ClientPort(ClientPortLimits limits, CallClassifier classifier, CallCounts calls) {
        this.calls = calls;
        this.limits = limits;
        this.shared = ClientConnection.Shared.of(classifier, limits);
        this.failure = shared.memory().exhaustion();
        var _ = loops.end().thenAccept(_ -> onEventLoopTerminated());
    }

    private void onEventLoopTerminated() {
        if (!isClosing.get()) {
            failure.complete(
                    new IllegalStateException("an event loop of the client port has terminated"));
        }
    }

    /// Starts listening on one more socket.
    ///
    /// @throws IOException if the address cannot be bound, for example because it is in use
    public void listen(Listener listener) throws IOException {
        var family = SocketFamily.of(listener.address());
        var choice = new ProtocolChoice(listener, limits, shared, calls);
        var builder =
                NettyServerBuilder.forAddress(
                                listener.address(), InternalNettyServerCredentials.create(choice))
                        .channelFactory(family::newServerChannel)
                        .bossEventLoopGroup(loops.group())
                        .workerEventLoopGroup(loops.group())
                        .withOption(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG_MAX)
                        .withOption(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
                        .withChildOption(ChannelOption.SO_KEEPALIVE, family.tcpOption())
                        .directExecutor()
                        .addStreamTracerFactory(
                                CallMemory.factory(shared.memory(), limits.grpcMessageBytesMax()))
                        .addStreamTracerFactory(calls)
                        .intercept(new CallMemoryInterceptor());
        limit(builder, limits);
        listener.handlers().grpc().forEach(service -> builder.addService(definition(service)));
        servers.add(builder.build().start());
    }

    /// The bound addresses, in the order of the calls to [#listen].
    public List<SocketAddress> addresses() {
        return servers.stream()
                .<SocketAddress>map(each -> each.getListenSockets().getFirst())
                .toList();
    }

    private ServerServiceDefinition definition(BindableService service) {
        var definition = LargeUnaryMethods.redeclared(CallErrorInterceptor.around(service));
        calls.declare(definition);
        return definition;
    }

    /// Completes with the cause when the port can no longer serve: it is out of memory, or one of
    /// its event loops has terminated.
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    /// Stops accepting connections and calls, waits up to the drain timeout for requests in
    /// progress, then disconnects the rest: gRPC clients get `CANCELLED`. End long-lived streams
    /// first.
    @Override
    public void close() {
        isClosing.set(true);
        servers.forEach(Server::shutdown);
        try {
            if (!awaitTermination(limits.timeouts().drainTimeoutNanos())) {
                servers.forEach(Server::shutdownNow);
                awaitTermination(FORCED_CLOSE_NANOS);
            }
        } catch (InterruptedException _) {
            servers.forEach(Server::shutdownNow);
            Thread.currentThread().interrupt();
        }
        loops.stop();
    }

    private boolean awaitTermination(long timeoutNanos) throws InterruptedException {
        var deadline = System.nanoTime() + timeoutNanos;
        for (var server : servers) {
            if (!server.awaitTermination(deadline - System.nanoTime(), NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    /// Sets gRPC's own limits.
    private static void limit(NettyServerBuilder builder, ClientPortLimits limits) {
        // CallMemory rejects oversized messages, with a more helpful error.
        builder.maxInboundMessageSize(Integer.MAX_VALUE)
                .flowControlWindow(WINDOW_BYTES)
                .handshakeTimeout(limits.timeouts().handshakeTimeoutNanos(), NANOSECONDS)
                .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
                .maxRstFramesPerWindow(2 * limits.callsPerConnectionMax(), RESETS_WINDOW_SECONDS)
                .keepAliveTime(limits.keepAlive().intervalNanos(), NANOSECONDS)
                .keepAliveTimeout(limits.keepAlive().timeoutNanos(), NANOSECONDS)
                .permitKeepAliveTime(limits.keepAlive().earlyNanos(), NANOSECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /// Half of the CPUs. The other half applies commands and writes the log.
    private static int threads() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }
}
