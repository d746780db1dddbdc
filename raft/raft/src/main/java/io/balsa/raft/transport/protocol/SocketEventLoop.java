package io.balsa.raft.transport.protocol;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The I/O thread of a transport: epoll where available.
///
/// One thread is enough: messages are batched, so there are few of them, and each further thread
/// would cost wake-ups.
public record SocketEventLoop(MultiThreadIoEventLoopGroup group) {
    private static final long SHUTDOWN_MILLIS_MAX = 2_000;

    /// Starts the thread for a member's sockets.
    ///
    /// @param name the name of the thread
    public static SocketEventLoop open(String name) {
        var io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        var threads = new DefaultThreadFactory(name, true);
        return new SocketEventLoop(new MultiThreadIoEventLoopGroup(1, threads, io));
    }

    /// The only thread of the group.
    public SingleThreadEventLoop loop() {
        return (SingleThreadEventLoop) group.next();
    }

    /// Completes when the thread has terminated, for any reason.
    public CompletableFuture<Void> end() {
        var end = new CompletableFuture<Void>();
        group.terminationFuture().addListener(unused -> end.complete(null));
        return end;
    }

    public void close() {
        group.shutdownGracefully(0, SHUTDOWN_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_MILLIS_MAX);
    }
}
