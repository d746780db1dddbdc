package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.netty.NettyTls;
import io.grpc.ManagedChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.List;

/// Connects to members over TCP. All connections of a client share one thread.
final class SocketChannels {
    private static final int THREADS = 1;

    private final EventLoopGroup loops;
    private final ChannelFactory<Channel> socket;
    private final @Nullable Credentials credentials;
    private final @Nullable NettyTls tls;

    SocketChannels(ConnectionSecurity security) {
        this.credentials = security instanceof ConnectionSecurity.Tls files ? open(files) : null;
        this.tls =
                credentials == null
                        ? null
                        : NettyTls.forClient(credentials, List.of(NettyTls.HTTP_2));
        var factory = new DefaultThreadFactory("balsa-client", true);
        var isNative = Epoll.isAvailable();
        var handler = isNative ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        this.loops = new MultiThreadIoEventLoopGroup(THREADS, factory, handler);
        this.socket = isNative ? EpollSocketChannel::new : NioSocketChannel::new;
    }

    private static Credentials open(ConnectionSecurity.Tls tls) {
        try {
            return Credentials.open(
                    "the client",
                    TlsFiles.ofClient(tls.authorities(), tls.certificate(), tls.key()));
        } catch (TlsException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }

    ManagedChannelBuilder<?> to(Endpoint endpoint) {
        var builder =
                builder(endpoint)
                        .channelFactory(socket, InetSocketAddress.class)
                        .eventLoopGroup(loops)
                        .intercept(new ClosedClientInterceptor());
        return tls == null ? builder.usePlaintext() : builder.sslContext(tls.context());
    }

    /// The alternative to the deprecated method is a resolver for all gRPC channels of the JVM.
    @SuppressWarnings("deprecation")
    private static NettyChannelBuilder builder(Endpoint endpoint) {
        return endpoint.host().contains("_")
                ? NettyChannelBuilder.forTarget("dns:///" + endpoint)
                        .nameResolverFactory(HostResolver.factory(endpoint))
                : NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port());
    }

    /// Stops the event loop. Close the connections first.
    void close(long nanosMax) {
        if (credentials != null) {
            credentials.close();
        }
        loops.shutdownGracefully(0, nanosMax, NANOSECONDS).awaitUninterruptibly();
    }
}
