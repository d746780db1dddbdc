package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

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
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// The client port: gRPC services and an [HttpHandler] on one listening port.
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

    /// The minimum interval between client pings. Clients may ping every 5 seconds, as in etcd. But
    /// a delayed ping makes the next one look early, and gRPC closes an idle connection on the
    /// third early ping, however long ago the others were.
    static final long KEEP_ALIVE_NANOS_MIN = SECONDS.toNanos(1);

    /// A client may cancel all its calls twice within this window. More resets are treated as a
    /// rapid-reset attack.
    private static final int RESETS_WINDOW_SECONDS = 10;

    /// How long to wait for connections to close after a forced shutdown.
    private static final long FORCED_CLOSE_NANOS = SECONDS.toNanos(1);

    private final Server server;
    private final InetSocketAddress address;
    private final EventLoops loops;
    private final ClientPortLimits limits;
    private final CompletableFuture<Throwable> failure;
    private final CallCounts calls;
    private final AtomicBoolean isClosing = new AtomicBoolean();

    /// What a port serves.
    public record Handlers(List<? extends BindableService> grpc, HttpHandler http) {}

    private ClientPort(
            Server server,
            EventLoops loops,
            ClientPortLimits limits,
            PortMemory memory,
            CallCounts calls) {
        this.server = server;
        this.address = (InetSocketAddress) server.getListenSockets().getFirst();
        this.loops = loops;
        this.limits = limits;
        this.failure = memory.exhaustion();
        this.calls = calls;
        var _ = loops.end().thenAccept(_ -> onEventLoopTerminated());
    }

    private void onEventLoopTerminated() {
        if (!isClosing.get()) {
            failure.complete(
                    new IllegalStateException("an event loop of the client port has terminated"));
        }
    }

    /// Starts listening in plaintext, with one owner per IP address.
    ///
    /// @param address port 0 selects a free port
    /// @throws IOException if the address cannot be bound, for example because it is in use
    public static ClientPort open(
            InetSocketAddress address,
            List<? extends BindableService> services,
            HttpHandler handler,
            ClientPortLimits limits)
            throws IOException {
        return open(
                List.of(address),
                new Handlers(services, handler),
                limits,
                CallClassifier.BY_ADDRESS,
                null);
    }

    /// Starts listening.
    ///
    /// @param addresses all with the same port; with a single address, port 0 selects a free port
    /// @param classifier decides whose share of the limits a request uses
    /// @param tls applies to all connections; null for plaintext
    /// @throws IOException if an address cannot be bound, for example because it is in use
    public static ClientPort open(
            List<InetSocketAddress> addresses,
            Handlers handlers,
            ClientPortLimits limits,
            CallClassifier classifier,
            @Nullable NettyTls tls)
            throws IOException {
        var address = addresses.getFirst();
        var loops = EventLoops.start(threads());
        var shared = ClientConnection.Shared.of(classifier, limits);
        var memory = shared.memory();
        var calls = new CallCounts();
        var choice = new ProtocolChoice(handlers.http(), limits, shared, calls, tls);
        var builder =
                NettyServerBuilder.forAddress(
                                address, InternalNettyServerCredentials.create(choice))
                        .channelType(loops.listener())
                        .bossEventLoopGroup(loops.group())
                        .workerEventLoopGroup(loops.group())
                        .withOption(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG_MAX)
                        .withOption(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
                        .directExecutor()
                        .addStreamTracerFactory(
                                CallMemory.factory(memory, limits.grpcMessageBytesMax()))
                        .addStreamTracerFactory(calls)
                        .intercept(new CallMemoryInterceptor());
        addresses.stream().skip(1).forEach(builder::addListenAddress);
        limit(builder, limits);
        handlers.grpc().forEach(service -> builder.addService(definition(service)));
        try {
            return new ClientPort(builder.build().start(), loops, limits, memory, calls);
        } catch (IOException failure) {
            loops.stop();
            throw cannotListen(address, failure);
        }
    }

    private static ServerServiceDefinition definition(BindableService service) {
        return LargeUnaryMethods.redeclared(CallErrorInterceptor.around(service));
    }

    private static IOException cannotListen(InetSocketAddress address, IOException failure) {
        return new IOException(
                ("cannot listen for clients on %s: check that the port is free and"
                                + " the address is local")
                        .formatted(address),
                failure);
    }

    /// The address of the port.
    public InetSocketAddress address() {
        return address;
    }

    /// The gRPC calls of clients.
    public CallCounts calls() {
        return calls;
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
        server.shutdown();
        try {
            if (!server.awaitTermination(limits.timeouts().drainTimeoutNanos(), NANOSECONDS)) {
                server.shutdownNow();
                server.awaitTermination(FORCED_CLOSE_NANOS, NANOSECONDS);
            }
        } catch (InterruptedException _) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        loops.stop();
    }

    /// Sets gRPC's own limits.
    private static void limit(NettyServerBuilder builder, ClientPortLimits limits) {
        // CallMemory rejects oversized messages, with a more helpful error.
        builder.maxInboundMessageSize(Integer.MAX_VALUE)
                .flowControlWindow(WINDOW_BYTES)
                .handshakeTimeout(limits.timeouts().handshakeTimeoutNanos(), NANOSECONDS)
                .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
                .maxRstFramesPerWindow(2 * limits.callsPerConnectionMax(), RESETS_WINDOW_SECONDS)
                .keepAliveTime(limits.timeouts().responseTimeoutNanos(), NANOSECONDS)
                .keepAliveTimeout(limits.timeouts().responseTimeoutNanos(), NANOSECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_NANOS_MIN, NANOSECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /// Half of the CPUs. The other half applies commands and writes the log.
    private static int threads() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }
}
