package io.balsa.raft.transport.protocol;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The I/O thread of a transport, and its socket implementation: epoll where available.
///
/// One thread is enough: messages are batched, so there are few of them, and each further thread
/// would cost wake-ups.
public record SocketEventLoop(
        MultiThreadIoEventLoopGroup group,
        Class<? extends Channel> socket,
        Supplier<ServerChannel> serverSocket) {
    private static final long SHUTDOWN_MILLIS_MAX = 2_000;

    /// Starts the thread for a member's sockets.
    ///
    /// @param name the name of the thread
    public static SocketEventLoop open(String name) {
        return Epoll.isAvailable()
                ? new SocketEventLoop(
                        group(name, EpollIoHandler.newFactory()),
                        EpollSocketChannel.class,
                        EpollServerSocketChannel::new)
                : new SocketEventLoop(
                        group(name, NioIoHandler.newFactory()),
                        NioSocketChannel.class,
                        NioServerSocketChannel::new);
    }

    private static MultiThreadIoEventLoopGroup group(String name, IoHandlerFactory io) {
        return new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), io);
    }

    /// The only thread of the group.
    public SingleThreadEventLoop loop() {
        return (SingleThreadEventLoop) group.next();
    }

    /// Completes when the thread has terminated, for any reason.
    public CompletableFuture<Void> end() {
        var end = new CompletableFuture<Void>();
        group.terminationFuture().addListener(_ -> end.complete(null));
        return end;
    }

    public void close() {
        group.shutdownGracefully(0, SHUTDOWN_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_MILLIS_MAX);
    }
}
