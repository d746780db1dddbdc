package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.bench.BenchPlan.Target;
import io.balsa.cli.member.ChannelBuilders;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.tls.netty.NettyTls;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A fixed number of gRPC connections, distributed over the endpoints of a target. They share a few
/// event loops, which also run the response listeners, so listeners must not block.
final class Connections implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 64 << 20;
    private static final long CLOSE_NANOS_MAX = SECONDS.toNanos(1);

    private final EventLoopGroup loops;
    private final ManagedChannel[] channels;

    /// The channels, with the token if there is one.
    private final Channel[] authenticated;

    private Connections(EventLoopGroup loops, ManagedChannel[] channels) {
        this.loops = loops;
        this.channels = channels;
        this.authenticated = Arrays.copyOf(channels, channels.length, Channel[].class);
    }

    static Connections open(Target target, BenchPlan.Load load) {
        var factory = new DefaultThreadFactory("connection", true);
        var isNative = Epoll.isAvailable();
        var handler = isNative ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        var loops = new MultiThreadIoEventLoopGroup(load.threads(), factory, handler);
        var socket = isNative ? EpollSocketChannel.class : NioSocketChannel.class;
        var tls =
                switch (target.security()) {
                    case ConnectionSecurity.Plaintext _ -> null;
                    case ConnectionSecurity.Tls files ->
                            NettyTls.forClient(
                                    ChannelBuilders.credentials(files), List.of(NettyTls.HTTP_2));
                };
        var endpoints = target.endpoints();
        var channels =
                IntStream.range(0, load.connections())
                        .mapToObj(i -> endpoints.get(i % endpoints.size()))
                        .map(endpoint -> {
                            var builder =
                                    ChannelBuilders.to(endpoint)
                                            .channelType(socket)
                                            .eventLoopGroup(loops)
                                            .directExecutor()
                                            .disableRetry()
                                            .maxInboundMessageSize(MESSAGE_BYTES_MAX);
                            return tls == null
                                    ? builder.usePlaintext().build()
                                    : builder.sslContext(tls.context()).build();
                        })
                        .toArray(ManagedChannel[]::new);
        return new Connections(loops, channels);
    }

    /// Makes all later calls in the name of a user.
    ///
    /// @throws io.grpc.StatusRuntimeException if the login fails
    void logIn(Login login, Duration timeout) {
        var token = ChannelBuilders.logIn(channels[0], login, timeout);
        Arrays.setAll(authenticated, i -> ClientInterceptors.intercept(channels[i], token));
    }

    int count() {
        return channels.length;
    }

    /// The connection for a number. Consecutive numbers get different connections.
    Channel connection(long number) {
        return authenticated[(int) (number % channels.length)];
    }

    EventLoopGroup loops() {
        return loops;
    }

    @Override
    public void close() {
        Stream.of(channels).forEach(ManagedChannel::shutdownNow);
        loops.shutdownGracefully(0, CLOSE_NANOS_MAX, NANOSECONDS).awaitUninterruptibly();
    }
}
