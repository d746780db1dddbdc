package io.balsa.server.port;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.net.SocketFamily;
import io.balsa.server.kernel.request.RequestMemory.CallClassifier;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.grpc.GrpcServices;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http2.Http2Handler;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.port.limit.ReadThrottle;
import io.balsa.tls.netty.NettyTls;
import io.grpc.BindableService;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ImmediateEventExecutor;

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
/// HTTP/2 carries both gRPC and other requests ([Http2Handler]), so a proxy can use it for all.
///
/// The services and the handler are called on event loops, so they must not block. They may respond
/// from any thread.
public final class ClientPort implements AutoCloseable {
    /// The protocols to offer in ALPN, in order of preference.
    public static final List<String> PROTOCOLS = List.of(NettyTls.HTTP_2, NettyTls.HTTP_1_1);

    private static final int ACCEPT_BACKLOG_MAX = 1024;

    /// By then the requests in progress have ended, unless they are streams or wait for the disk.
    private static final long SHED_NANOS = 500_000_000;

    private final List<Channel> listeners = new CopyOnWriteArrayList<>();
    private final ChannelGroup connections =
            new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private final EventLoopGroup loops = newEventLoops();
    private volatile ClientConnection.Port port;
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
    /// @param ledger is charged for what its clients make it hold
    /// @param classifier decides whose share of the limits a request uses
    /// @param calls counts its gRPC calls
    public ClientPort(
            ClientPortLimits limits, Ledger ledger, CallClassifier classifier, CallCounts calls) {
        this.calls = calls;
        this.port = ClientConnection.Port.of(classifier, limits, ledger);
        this.failure = port.memory().exhaustion();
        loops.forEach(loop -> loop.terminationFuture().addListener(_ -> onEventLoopTerminated()));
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
        listen(listener, completedFuture(true));
    }

    /// Binds one more socket, but accepts connections only once `ready` has completed. Until then
    /// they wait in the backlog: a gRPC client uses other members meanwhile, and, unlike after a
    /// refusal, has no backoff to wait for afterwards.
    ///
    /// @throws IOException if the address cannot be bound
    public void listen(Listener listener, CompletableFuture<?> ready) throws IOException {
        var socket = bind(listener);
        listeners.add(socket);
        var _ = ready.thenRun(() -> socket.config().setAutoRead(true));
    }

    private Channel bind(Listener listener) throws IOException {
        var family = SocketFamily.of(listener.address());
        var services =
                new GrpcServices(
                        listener.handlers().grpc().stream()
                                .map(BindableService::bindService)
                                .toList());
        services.getImmutableServices().forEach(calls::declare);
        var bound =
                new ServerBootstrap()
                        .group(loops)
                        .channelFactory(family::newServerChannel)
                        .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG_MAX)
                        .option(ChannelOption.AUTO_READ, false)
                        .option(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
                        .childOption(ChannelOption.SO_KEEPALIVE, family.tcpOption())
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        connections.add(channel);
                                        channel.pipeline()
                                                .addLast(
                                                        new ProtocolChoice(
                                                                listener, services, port, calls));
                                    }
                                })
                        .bind(listener.address())
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("cannot bind " + listener.address(), bound.cause());
        }
        return bound.channel();
    }

    /// Changes the limits. What all connections share changes at once, and the limits of a single
    /// connection apply to new ones.
    public synchronized void reload(ClientPortLimits limits) {
        port = port.reload(limits);
    }

    /// Begins or ends to send the clients of the store to other members. It closes their
    /// connections, because etcd's clients use a member for as long as they are connected to it.
    /// Probes and monitoring are still served.
    public void shed(boolean isShedding) {
        port.isShedding().set(isShedding);
        for (var connection : connections) {
            if (isShedding && connection.hasAttr(ClientConnection.USES_STORE)) {
                connection.pipeline().fireUserEventTriggered(new ClientConnection.Drain());
                var throttle = connection.pipeline().get(ReadThrottle.class);
                if (throttle != null) { // Unless it has closed meanwhile.
                    var _ = throttle.disconnectAfter(SHED_NANOS);
                }
            }
        }
    }

    /// The bound addresses, in the order of the calls to [#listen].
    public List<SocketAddress> addresses() {
        return listeners.stream().map(Channel::localAddress).toList();
    }

    /// Completes with the cause when the port can no longer serve: it is out of memory, or one of
    /// its event loops has terminated.
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    /// Stops accepting connections and calls, waits up to the drain timeout for requests in
    /// progress, then disconnects the rest. End long-lived streams first.
    @Override
    public void close() {
        isClosing.set(true);
        listeners.forEach(listener -> listener.close().awaitUninterruptibly());
        connections.forEach(connection ->
                connection.pipeline().fireUserEventTriggered(new ClientConnection.Drain()));
        connections
                .newCloseFuture()
                .awaitUninterruptibly(port.limits().timeouts().drainTimeoutNanos(), NANOSECONDS);
        loops.shutdownGracefully(0, 0, NANOSECONDS).awaitUninterruptibly();
    }

    /// One for each two CPUs. The other half applies commands and writes the log.
    ///
    /// Without epoll, a client that has pipelined its next request can disconnect unnoticed while
    /// it waits for a response, because reading is paused then.
    private static EventLoopGroup newEventLoops() {
        var count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        var io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new MultiThreadIoEventLoopGroup(
                count, new DefaultThreadFactory("client-port", true), io);
    }
}
