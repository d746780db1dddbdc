package io.balsa.server.net;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocal;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// The event loops for client sockets: epoll where available, otherwise NIO.
///
/// With NIO, a client that has pipelined its next request can disconnect unnoticed while it waits
/// for a response, because reading is paused then.
public record EventLoops(EventLoopGroup group) {
    private static final String THREAD_NAME = "client-port";

    private static final FastThreadLocal<Executor> CURRENT = new FastThreadLocal<>();

    /// The current thread's event loop, or null if this thread is not one of them.
    static @Nullable Executor current() {
        return CURRENT.getIfExists();
    }

    static EventLoops start(int threads) {
        var loops = create(threads);
        loops.group.forEach(loop -> loop.execute(() -> CURRENT.set(loop)));
        return loops;
    }

    private static EventLoops create(int threads) {
        var factory = new DefaultThreadFactory(THREAD_NAME, true);
        var io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new EventLoops(new MultiThreadIoEventLoopGroup(threads, factory, io));
    }

    /// Completes when any of the threads has terminated, for whatever reason.
    CompletableFuture<Void> end() {
        var end = new CompletableFuture<Void>();
        group.forEach(loop -> loop.terminationFuture().addListener(_ -> end.complete(null)));
        return end;
    }

    void stop() {
        group.shutdownGracefully(0, 0, NANOSECONDS).awaitUninterruptibly();
    }
}
