package io.balsa.raft.net.protocol;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A listening socket with its accepted connections, for protocols without a server of their own.
public final class ListeningSocket implements TransportProtocol.Acceptor {
    /// Connected members ping far more often.
    private static final int IDLE_SECONDS = 30;

    private static final long GRACE_MILLIS_MAX = 200;
    private static final long CLOSE_MILLIS_MAX = 1_000;

    private final Channel socket;
    private final ChannelGroup accepted;

    private ListeningSocket(Channel socket, ChannelGroup accepted) {
        this.socket = socket;
        this.accepted = accepted;
    }

    /// Starts listening. A connection that is idle for 30 s is closed.
    ///
    /// @param connectionFilter from [InboundStreams#connectionFilter]
    /// @param initializer adds the protocol's handlers to the pipeline of an accepted connection
    /// @throws IOException if it cannot listen on `address`
    public static ListeningSocket open(
            InetSocketAddress address,
            SocketSettings sockets,
            ChannelHandler connectionFilter,
            Consumer<Channel> initializer)
            throws IOException {
        var accepted = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
        var bound =
                new ServerBootstrap()
                        .group(sockets.eventLoop().group())
                        .channelFactory(sockets.family()::newServerChannel)
                        .handler(connectionFilter)
                        .childOption(ChannelOption.TCP_NODELAY, sockets.family().tcpOption())
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel connection) {
                                        accepted.add(connection);
                                        connection
                                                .pipeline()
                                                .addLast(new ReadTimeoutHandler(IDLE_SECONDS));
                                        initializer.accept(connection);
                                    }
                                })
                        .bind(sockets.family().socketOf(address))
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        return new ListeningSocket(bound.channel(), accepted);
    }

    @Override
    public int port() {
        return socket.localAddress() instanceof InetSocketAddress bound ? bound.getPort() : -1;
    }

    @Override
    public void close() {
        socket.close().awaitUninterruptibly(CLOSE_MILLIS_MAX);
        accepted.newCloseFuture().awaitUninterruptibly(GRACE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        accepted.close().awaitUninterruptibly(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }
}
